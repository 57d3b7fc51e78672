package automation

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// StopPage renders the unsubscribe page for the signed name in its URL. It withdraws consent only
// if stops is set, since scanners open links in emails. languages is the reader's Accept-Language.
func (s *Service) StopPage(ctx context.Context, name, languages string, stops bool) (html string, err error) {
	c := s.campaigns.Default()
	customer, _, _ := strings.Cut(name, "_")
	id, ok := s.core.Secret.ParseID(coupon.PrefixCustomer, coupon.PrefixCustomer+customer)
	if !ok || subtle.ConstantTimeCompare([]byte(name), []byte(s.reports.UnsubscribePageName(id))) == 0 {
		return "", core.Missing(&c, "page", name)
	}
	if err := s.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return "", err
	}
	state := s.core.ShardOf(id.Slot).State
	project, exists := state.CustomerProject(state.Lead(id))
	template := mails.StoppedPage
	switch {
	case !exists: // erased, so effectively unsubscribed
		project = c.Caller.Project
	case !stops:
		template = mails.StopPage
	default:
		if err := s.project(project).unsubscribe(ctx, state.Lead(id)); err != nil {
			return "", err
		}
	}
	text, language, shop, err := s.mail.LocalizedTemplate(project, template, languages)
	if template == mails.StopPage {
		return text.Question(language, map[string]string{mails.Shop: shop}), domain.WireError(&c, err)
	}
	return text.Page(language, map[string]string{mails.Shop: shop}, nil), domain.WireError(&c, err)
}

func (p *project) unsubscribe(ctx context.Context, id coupon.ID) error {
	a := p.loadAutomations(p.ordinal)
	cust, err := p.customerOf(id)
	if cust == nil || err != nil {
		return domain.WireError(&p.call, err)
	}
	if input, _ := cust.Metadata.Field(a.Consent); string(input) == "false" {
		return nil // reusing the link causes no writes
	}
	metadata, err := json.Marshal(map[string]bool{a.Consent: false})
	if err != nil {
		return core.AsWire(&p.call, err)
	}
	c := p.call
	core.CallerState(&c.Caller).Actor = core.ActorCustomer
	_, err = p.customers.UpdateCustomer(ctx, c, p.domain.CustomerID(id), &wire.CustomerUpdate{Metadata: wire.Some(wire.Raw(metadata))})
	return err
}
