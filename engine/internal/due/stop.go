package due

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// StopPage renders the unsubscribe page for the signed name in its URL. It withdraws consent only
// if stops is set, since scanners open links in emails. languages is the reader's Accept-Language.
func (e *Due) StopPage(ctx context.Context, name, languages string, stops bool) (html string, err error) {
	c := e.offers.Default()
	customer, _, _ := strings.Cut(name, "_")
	id, ok := e.core.Secret.ParseID(coupon.PrefixCustomer, coupon.PrefixCustomer+customer)
	if !ok || subtle.ConstantTimeCompare([]byte(name), []byte(e.offers.NameOfStopPage(id))) == 0 {
		return "", core.Missing(&c, "page", name)
	}
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return "", err
	}
	if err := e.offers.KnowsMessages(ctx, &c); err != nil {
		return "", err
	}
	state := e.core.ShardOf(id.Slot).State
	project, isThere := state.CustomerProject(state.Lead(id))
	template := mails.StoppedPage
	switch {
	case !isThere: // erased, so effectively unsubscribed
		project = c.Caller.Project
	case !stops:
		template = mails.StopPage
	default:
		if err := e.project(project).stop(ctx, state.Lead(id)); err != nil {
			return "", err
		}
	}
	text, language, shop, err := e.Post.Wording(project, template, languages)
	if template == mails.StopPage {
		return text.Question(language, map[string]string{mails.Shop: shop}), offers.OrNil(&c, err)
	}
	return text.Page(language, map[string]string{mails.Shop: shop}, nil), offers.OrNil(&c, err)
}

func (p *project) stop(ctx context.Context, id coupon.ID) error {
	a := p.switchedOn(p.ordinal)
	who, err := p.customerOf(id)
	if who == nil || err != nil {
		return offers.OrNil(&p.call, err)
	}
	if said, _ := who.Metadata.Field(a.Consent); string(said) == "false" {
		return nil // reusing the link causes no writes
	}
	metadata, err := json.Marshal(map[string]bool{a.Consent: false})
	if err != nil {
		return core.AsWire(&p.call, err)
	}
	c := p.call
	core.Proof(&c.Caller).By = core.ActorCustomer
	_, err = p.offers.UpdateCustomer(ctx, c, p.offers.CustomerID(id), &wire.CustomerUpdate{Metadata: wire.Some(wire.Raw(metadata))})
	return err
}
