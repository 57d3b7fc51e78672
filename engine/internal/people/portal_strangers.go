package people

import (
	"net/netip"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Anyone can request a code for any address, so emails are limited per mailbox, per network and
// globally within triesWithin. Two rules keep attackers from locking customers out:
//
//   - A device that has signed in before has its own counters.
//   - Above the shared limits, known customers still get emails. Half of the other addresses are
//     rejected and half get a success response but no email, so no response proves that an address
//     is a customer's.

const (
	// codesToOneMax applies to unknown devices. Each code allows wrongPasswordsMax guesses out of a
	// million.
	codesToOneMax = 5
	// codesOfNetworkMax is per network, codesOfUnknownMax is shared by clients of unknown network
	// (see --trusted-proxies), and codesMax is global.
	codesOfNetworkMax = 50
	codesOfUnknownMax = 100
	codesMax          = 1000
	// codesMark namespaces these counters.
	codesMark = "codes "
)

// mailbox strips the +tag from an address.
func mailbox(email string) string {
	at := strings.LastIndexByte(email, '@')
	if plus := strings.IndexByte(email[:max(0, at)], '+'); plus > 0 {
		return email[:plus] + email[at:]
	}
	return email
}

// crowd returns the network and global counters.
func (g *signInGuard) crowd(network netip.Prefix) [2]tries {
	from, all := g.of(codesMark+"of all whose network is unknown", netip.Prefix{}, ""), g.of(codesMark+"of all", netip.Prefix{}, "")
	from.most, all.most = codesOfUnknownMax, codesMax
	if network.IsValid() {
		from.member.email, from.most = codesMark+"of "+network.String(), codesOfNetworkMax
	}
	return [2]tries{from, all}
}

// mayHaveCode rate limits sign-in code emails. If late is set, the response must not wait for the
// email.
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

// CustomerDevice returns the device token to store in the browser after sign-in. See Shopper.
func (e *People) CustomerDevice(email string) string {
	return e.newDevice(portalMailMark + mailbox(foldEmail(email)))
}
