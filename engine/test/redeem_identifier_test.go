package test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

func identified(name, value string) string {
	return fmt.Sprintf(`,"order":{"amount":1000},"identifiers":{%q:%q}`, name, value)
}

// Without it one phone gets the welcome offer in every spelling of its number, as the same page says it cannot.
func TestAnIdentifierIsComparedAsACustomerIs(t *testing.T) {
	w := newWorld(t, 1)
	f := func(same bool, values ...string) {
		t.Helper()
		name := fmt.Sprint("I", w.keys.Add(1))
		w.limited(name, `{"scope":"per_identifier","identifier":"contact","redemptions":1}`, "")
		w.shop().Add(name, name, `{}`)
		w.shop().Redeem(name, identified("contact", values[0]))
		for _, value := range values[1:] {
			if same {
				w.shop().Declined(name, identified("contact", value), wire.KeyQuantityExceeded)
			} else {
				w.shop().Redeem(name, identified("contact", value))
			}
		}
	}
	f(true, "+49 151 7654321", "+491517654321", "0049 151 7654321", "+49 (0)151 765-43-21", " +49 151/7654321")
	f(true, "Ann@Home.example", "ann@home.example", " ANN@home.example ")
	f(false, "0151 7654321", "+49 151 7654321", "+43 151 7654321", "ann@home.example", "ann+1@home.example", "a1b2", "A1B2", "00:1b:44:11:3a:b7")
	_, err := w.access.UpdateProject(t.Context(), w.c, &wire.ProjectUpdate{EmailIdentity: "mailbox"})
	w.ok(err)
	f(true, "ann@home.example", "Ann+1@home.example")
}

// Without it an upgrade forgets whose phone has had the offer, or counts what a rollback gives back twice.
func TestAnIdentifierContinuesCountingWhatItWasTypedAs(t *testing.T) {
	w := newWorld(t, 1)
	limit := catalog.Limit{Scope: wire.ScopePerIdentifier, Identifier: "phone", Measure: wire.MeasureRedemptions, Most: 2}
	w.limited("Old", `{"scope":"per_identifier","identifier":"phone","redemptions":2}`, "")
	w.shop().Add("Old", "OLD", `{}`)
	const typed, digits = "+49 151 7654321", "+491517654321"
	r := w.asking("OLD", identified("phone", typed))
	defer r.Release()
	cmd, err := r.Prepare(t.Context())
	w.ok(err)
	v := &r.Codes[0].Look.View
	meter := func(subject string) []byte {
		h := w.domain.UsageFor(offerterms.LimitAt(&limit, r.Now, time.UTC), v, subject).Meter
		return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, h.Hi), h.Lo)
	}
	// As the last release proposed it.
	old := bytes.Replace(cmd, meter(digits), meter(typed), 1)
	if bytes.Equal(old, cmd) {
		t.Fatal("the command has no such meter")
	}
	reply, err := w.core.Propose(t.Context(), w.core.Shards[0], old)
	if w.ok(err); reply.Outcome != coupon.OK {
		t.Fatal(reply.Outcome)
	}
	w.shop().Redeem("OLD", identified("phone", typed))
	w.shop().Declined("OLD", identified("phone", typed), wire.KeyQuantityExceeded)
	w.rollBack(w.domain.RedemptionID(reply.ID))
	w.shop().Redeem("OLD", identified("phone", typed))
	w.shop().Declined("OLD", identified("phone", typed), wire.KeyQuantityExceeded)
}
