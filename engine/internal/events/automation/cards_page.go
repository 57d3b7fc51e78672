package automation

import (
	"cmp"
	"context"
	"crypto/subtle"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/encoding/codeimage"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// filledTemplate is a template with its values.
type filledTemplate struct {
	mails.Text
	language string
	values   map[string]string
}

// codeTemplate selects a template and fills in the shop, code and expiration date.
func (p *project) codeTemplate(template, languages string, code *tables.CodeView) (*filledTemplate, error) {
	text, language, shop, err := p.mail.LocalizedTemplate(p.ordinal, template, languages)
	if err != nil {
		return nil, err
	}
	w := &filledTemplate{text, language, map[string]string{mails.Shop: shop, "code": string(code.Code)}}
	if end := p.expiryOf(code); end != tables.AlwaysUntil {
		w.values["ends"] = p.lastDay(language, code, end)
	}
	return w, nil
}

func (p *project) expiryOf(code *tables.CodeView) int64 {
	return domain.CodeExpiry(code, p.core.Catalog.View().Campaign(code.Campaign))
}

func (p *project) lastDay(language string, code *tables.CodeView, end int64) string {
	return p.core.Languages.Forms(language).DayOf(time.UnixMilli(end - 1).In(p.domain.ZoneOfCode(p.core.Catalog.View(), code)))
}

// cardTemplate fills the template for a card's email or page.
func (p *project) cardTemplate(template, languages string, sold *journal.SoldCard, options *wire.CardWish, code *tables.CodeView) (*filledTemplate, error) {
	w, err := p.codeTemplate(template, cmp.Or(options.Language, languages), code)
	if err != nil {
		return nil, err
	}
	w.values["name"], w.values["from"], w.values["message"] = options.To, options.From, options.Message
	w.values["amount"] = p.core.Languages.Forms(w.language).Money(money.Currency(code.Currency), sold.Amount)
	return w, nil
}

// cardMail returns the recipient's email, or none if the address was erased with the buyer.
func (p *project) cardMail(d *recordedAction) ([]*core.Email, error) {
	sale, sold, err := p.reports.CardOfAction(&d.Deed)
	if err != nil {
		return nil, err
	}
	options, err := orderstate.DeliveryOf(sale, sold)
	if err != nil || options.Email == "" {
		return nil, err
	}
	code, err := p.reports.CodeOfAction(&d.rec, &d.Deed)
	if err != nil || !code.Found || p.domain.IsDeleted(code) {
		return nil, err
	}
	w, err := p.cardTemplate(mails.GiftCard, "", sold, &options, code)
	if err != nil {
		return nil, err
	}
	w.values["link"] = p.mail.PublicAddress(reports.CardPagePrefix + p.reports.CardPageName(sale.OrderID(), d.Card))
	return []*core.Email{{To: options.Email, Template: mails.GiftCard, Language: w.language, Values: w.values, Customer: sale.Customer}}, nil
}

// CardPage renders a printable page for the sold gift card identified by name, from its URL. The
// reader's languages apply if the buyer chose none.
func (s *Service) CardPage(ctx context.Context, name, languages string) (html string, err error) {
	var anonymous core.Call
	missing := core.Missing(&anonymous, "gift card", name)
	order, rest, _ := strings.Cut(name, "_")
	number, _, _ := strings.Cut(rest, "_")
	id, ok := s.core.Secret.ParseID(coupon.PrefixOrder, coupon.PrefixOrder+order)
	n, err := strconv.ParseInt(number, 10, 32)
	if !ok || err != nil || subtle.ConstantTimeCompare([]byte(name), []byte(s.reports.CardPageName(id, n-1))) == 0 {
		return "", missing
	}
	var first journal.Record
	if ok, err := domain.Event(s.core.ShardOf(id.Slot), id, &first); !ok {
		return "", cmp.Or(domain.WireError(&anonymous, err), error(missing))
	}
	c := core.SystemCall(first.Project)
	p, cards, err := s.cardsFor(ctx, &c, coupon.PrefixOrder+order, core.RoleViewer)
	if err != nil {
		return "", err
	}
	if n > int64(len(cards)) || cards[n-1].Ended || !cards[n-1].isActive() {
		return "", missing
	}
	html, err = p.pageOf(cards[n-1], languages)
	if html == "" && err == nil {
		return "", missing
	}
	return html, domain.WireError(&c, err)
}

// pageOf returns "" if the card's code was deleted.
func (p *project) pageOf(k *card, languages string) (string, error) {
	code, err := p.codeOf(k)
	if err != nil || !code.Found || p.domain.IsDeleted(code) {
		return "", err
	}
	options, err := orderstate.DeliveryOf(k.order.Sale, &k.SoldCard)
	if err != nil {
		return "", err
	}
	w, err := p.cardTemplate(mails.GiftCardPage, languages, &k.SoldCard, &options, code)
	if err != nil {
		return "", err
	}
	picture, err := codeimage.QR(string(code.Code))
	if err != nil {
		return "", err
	}
	return w.Page(w.language, w.values, picture.SVG()), nil
}
