package access

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Automated emails wait in the journal, so that thousands of gift cards due at once cannot delay a
// sign-in code. Package automation queues them as capacity allows.

const (
	// lettersAheadMax is the backlog of ready emails, a few seconds' worth, at which automated
	// emails are held back.
	lettersAheadMax = 200
	// lettersQueueMax reserves a tenth of the queue for other emails during an outage.
	lettersQueueMax = mailsMax - mailsMax/10
)

// MailCapacity returns how many more automated emails a project's queue accepts.
func (p *Service) MailCapacity(project uint32) int {
	v, now, ready := p.core.Catalog.View(), p.core.Clock.UnixMilli(), 0
	v.EachDocument(project, catalog.DocumentMail, func(d *catalog.Document) {
		if body, ok := p.mailQueue.bodies.Of(d); ok && body.State == wire.MailWaiting && body.Next <= now {
			ready++
		}
	})
	return min(lettersAheadMax-ready, lettersQueueMax-v.CountDocuments(project, catalog.DocumentMail))
}

// Envelope encodes l as a queue document. Storing it in the catalog queues it.
func (p *Service) Envelope(l *core.Email) (catalog.DocumentEntry, error) {
	text, err := p.encodeNewMail(&mailBody{To: l.To, Template: l.Template, Language: l.Language, Values: l.Values, Customer: l.Customer,
		Until: p.core.Clock.UnixMilli() + mailTTL.Milliseconds()})
	return catalog.DocumentEntry{Kind: catalog.DocumentMail, Body: text}, err
}

// LocalizedTemplate returns the template, language and shop name for an Accept-Language value.
func (p *Service) LocalizedTemplate(project uint32, template, languages string) (text mails.Text, language, shop string, err error) {
	kind, err := mails.Find(template)
	if err != nil {
		return text, "", "", err
	}
	v := p.core.Catalog.View()
	language = p.mailLanguage(v, project, kind, domain.Languages(&core.Call{Languages: languages}))
	return p.mailText(v, project, kind, language), language, p.shopName(v.Project(project)), nil
}
