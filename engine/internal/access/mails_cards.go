package access

import (
	"context"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

// An email with a sold gift card carries money and may wait in the queue for days, so it is checked
// against its order before every attempt.

var errCardChanged = errors.New("not sent: the gift card was canceled or its recipient changed while the email was queued")

// card identifies the sold gift card in an email, or is "" for other emails. It is the name of the
// card's page without the signature, "ORDER_NUMBER". Reading it from the link also covers emails
// queued by earlier releases.
func (m *mailBody) card() string {
	if m.Card != "" || m.Template != mails.GiftCard {
		return m.Card
	}
	link := m.Values["link"]
	page, signature := strings.LastIndex(link, reports.CardPagePrefix), strings.LastIndexByte(link, '_')
	if page < 0 || signature < page {
		return ""
	}
	return link[page+len(reports.CardPagePrefix) : signature]
}

// checkCardMail returns errCardChanged if the email's recipient is no longer entitled to its card.
func (p *Service) checkCardMail(ctx context.Context, project uint32, body *mailBody) error {
	card := body.card()
	if card == "" {
		return nil
	}
	recipient, err := p.Cards.CardRecipient(ctx, project, card)
	if err == nil && foldEmail(recipient) != foldEmail(body.To) {
		return errCardChanged
	}
	return err
}

// eachCardMail visits the queued and undelivered gift card emails of a project, oldest first.
func (p *Service) eachCardMail(project uint32, visit func(*catalog.Document, *mailBody)) {
	p.core.Catalog.View().EachDocument(project, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := p.mailQueue.bodies.Of(d); ok && body.Template == mails.GiftCard {
			visit(d, body)
		}
	})
}

// removeSupersededMails deletes the earlier failed or misaddressed emails of a card that has now
// been delivered.
func (p *Service) removeSupersededMails(sent *catalog.Document, body *mailBody) {
	card := body.card()
	if card == "" {
		return
	}
	p.eachCardMail(sent.Project, func(d *catalog.Document, other *mailBody) {
		if d.Ordinal < sent.Ordinal && (other.Error != "" || other.To != body.To) && other.card() == card {
			p.removeMail(d)
		}
	})
}

// CardMailErrors returns, by card, why its latest failed email has not been delivered.
func (p *Service) CardMailErrors(project uint32) map[string]string {
	failures := map[string]string{}
	p.eachCardMail(project, func(_ *catalog.Document, body *mailBody) {
		if body.Error != "" {
			failures[body.card()] = body.Error
		}
	})
	return failures
}
