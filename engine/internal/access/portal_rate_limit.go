package access

import (
	"net/netip"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Anyone can request a code for any address, so emails are limited per mailbox, per network and
// globally within attemptWindow. Two rules keep attackers from locking customers out:
//
//   - A device that has signed in before has its own counters.
//   - Above the shared limits, known customers still get emails. Half of the other addresses are
//     rejected and half get a success response but no email, so no response proves that an address
//     is a customer's.

const (
	// codesPerMailboxMax applies to unknown devices. Each code allows wrongPasswordsMax guesses out of a
	// million.
	codesPerMailboxMax = 5
	// codesOfNetworkMax is per network, codesOfUnknownMax is shared by clients of unknown network
	// (see --trusted-proxies), and codesMax is global.
	codesOfNetworkMax = 50
	codesOfUnknownMax = 100
	codesMax          = 1000
	// codeCounterPrefix namespaces these counters.
	codeCounterPrefix = "codes "
)

// mailbox strips the +tag from an address.
func mailbox(email string) string {
	at := strings.LastIndexByte(email, '@')
	if plus := strings.IndexByte(email[:max(0, at)], '+'); plus > 0 {
		return email[:plus] + email[at:]
	}
	return email
}

// sharedCounters returns the network and global counters.
func (g *signInGuard) sharedCounters(network netip.Prefix) [2]signInAttempt {
	from, all := g.attempt(codeCounterPrefix+"of all whose network is unknown", netip.Prefix{}, ""), g.attempt(codeCounterPrefix+"of all", netip.Prefix{}, "")
	from.limit, all.limit = codesOfUnknownMax, codesMax
	if network.IsValid() {
		from.member.email, from.limit = codeCounterPrefix+"of "+network.String(), codesOfNetworkMax
	}
	return [2]signInAttempt{from, all}
}

// admitCodeMail rate limits sign-in code emails. If late is set, the response must not wait for the
// email.
func (p *Service) admitCodeMail(c *core.Call, email string, s *auth.Shopper) (late, sent bool, err error) {
	device := p.knownDevice(portalCounterPrefix+mailbox(email), s.Device)
	item := p.signIns.attempt(codeCounterPrefix+mailbox(email), netip.Prefix{}, device)
	item.limit = codesPerMailboxMax
	if left := item.lockoutMillis(); left > 0 {
		return false, false, rateLimitError(c, left, "Several emails were already sent. Wait a few minutes and check your spam folder")
	}
	item.failed()
	if device != "" {
		return false, true, nil
	}
	crowd := p.signIns.sharedCounters(s.Network)
	left := max(crowd[0].lockoutMillis(), crowd[1].lockoutMillis())
	if left <= 0 {
		crowd[0].failed()
		crowd[1].failed()
		return false, true, nil
	}
	p.core.WarnThrottled("mails-crowd", "high rate of sign-in code requests; sending only to known customers")
	customer, err := p.customers.IdentifyCustomer(c, domain.ProjectOf(c, p.core.Catalog.View()), &wire.Customer{Email: email})
	if err != nil {
		return false, false, err
	}
	isCustomer := customer.ID != (coupon.ID{})
	if !isCustomer && p.core.Secret.KeyHash([]byte("scrip/1/refused "+mailbox(email))).Lo&1 == 0 {
		return false, false, rateLimitError(c, left, "Too many sign-in code requests; try again shortly")
	}
	return true, isCustomer, nil
}

// CustomerDevice returns the device token that a browser stores after signing in with email. See
// Shopper.
func (p *Service) CustomerDevice(email string) string {
	return p.newDevice(portalCounterPrefix + mailbox(foldEmail(email)))
}
