package people

import (
	"net/netip"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Anybody can ask for a code by mail, for any address. So mails are bounded within triesWithin: to one mailbox, from one
// network, and for all. Two things keep a customer from being shut out by strangers who use that up:
//
//   - A browser that she has entered from before has counts of its own, as those of the team have.
//   - When too many ask, mails go on to addresses that customers have. Of all other addresses one half is refused, and
//     the other half gets the same answer as a customer and no mail: so no answer says that somebody is one.

const (
	// codesToOneMax is how many mails go to a mailbox for browsers that nobody knows. Each has a code of its own,
	// with wrongPasswordsMax guesses at a million.
	codesToOneMax = 5
	// codesOfNetworkMax is for a network, codesOfUnknownMax for all whose network nobody can tell (--trusted-proxies),
	// and codesMax for all together.
	codesOfNetworkMax = 50
	codesOfUnknownMax = 100
	codesMax          = 1000
	// codesMark keeps these counts apart from others.
	codesMark = "codes "
)

// mailbox is an address without what its owner may add to it: buyer+1@ and buyer+2@ are one.
func mailbox(email string) string {
	at := strings.LastIndexByte(email, '@')
	if plus := strings.IndexByte(email[:max(0, at)], '+'); plus > 0 {
		return email[:plus] + email[at:]
	}
	return email
}

// crowd has the counts of a network, and of all.
func (g *signInGuard) crowd(network netip.Prefix) [2]tries {
	from, all := g.of(codesMark+"of all whose network is unknown", netip.Prefix{}, ""), g.of(codesMark+"of all", netip.Prefix{}, "")
	from.most, all.most = codesOfUnknownMax, codesMax
	if network.IsValid() {
		from.member.email, from.most = codesMark+"of "+network.String(), codesOfNetworkMax
	}
	return [2]tries{from, all}
}

// mayHaveCode counts a mail with a code, and refuses it if there were too many. late reports that it must not be waited for.
func (e *People) mayHaveCode(c *core.Call, email string, s *Shopper) (late, sent bool, err error) {
	device := e.knownDevice(portalMailMark+mailbox(email), s.Device)
	one := e.signIns.of(codesMark+mailbox(email), netip.Prefix{}, device)
	one.most = codesToOneMax
	if left := one.left(); left > 0 {
		return false, false, tooManyFor(c, left, "Several emails were already sent. Wait a few minutes and check your spam folder")
	}
	one.failed()
	if device != "" {
		return false, true, nil
	}
	crowd := e.signIns.crowd(s.Network)
	left := max(crowd[0].left(), crowd[1].left())
	if left <= 0 {
		crowd[0].failed()
		crowd[1].failed()
		return false, true, nil
	}
	e.core.WarnSeldom("mails-crowd", "high rate of sign-in code requests; sending only to known customers")
	who, err := e.offers.IdentifyCustomer(c, offers.ProjectOf(c, e.core.Catalog.View()), &wire.Customer{Email: email})
	if err != nil {
		return false, false, err
	}
	isCustomer := who.ID != (coupon.ID{})
	if !isCustomer && e.core.Secret.KeyHash([]byte("scrip/1/refused "+mailbox(email))).Lo&1 == 0 {
		return false, false, tooManyFor(c, left, "Too many sign-in code requests; try again shortly")
	}
	return true, isCustomer, nil
}

// CustomerDevice is what a browser keeps after a customer with the address has entered: see Shopper.
func (e *People) CustomerDevice(email string) string {
	return e.newDevice(portalMailMark + mailbox(foldEmail(email)))
}
