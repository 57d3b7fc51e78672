package automation

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// mailName identifies a card in the mail queue: the name of its page, without the signature.
func (p *project) mailName(k *card) string {
	page := p.reports.CardPageName(k.order.ID, k.number)
	return page[:strings.LastIndexByte(page, '_')]
}

// CardRecipient returns the current email address for the card with the given mailName. It returns
// "" if the card was canceled or deleted, or is no longer delivered by email.
func (s *Service) CardRecipient(ctx context.Context, project uint32, name string) (string, error) {
	p := s.project(project)
	order, _, _ := strings.Cut(name, "_")
	_, cards, err := p.cardsOf(ctx, &p.call, coupon.PrefixOrder+order)
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(cards, func(k *card) bool { return p.mailName(k) == name })
	if i < 0 {
		return "", fmt.Errorf("gift card %s not found in its order", name)
	}
	k := cards[i]
	if k.Ended || k.hasFailed() || k.Channel != wire.ChannelMail {
		return "", nil
	}
	code, err := p.codeOf(k)
	if err != nil || !code.Found || p.domain.IsDeleted(code) {
		return "", err
	}
	options, err := orderstate.DeliveryOf(k.order.Sale, &k.SoldCard)
	return options.Email, err
}
