package events

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// A message waits for those before it that are about the same. Two may call one thing by different names: an order by its
// id, by the shop's number or by a redemption on it. So names are looked up before a batch begins. All batches before it are
// over by then; what the batch itself makes has no other names than those in its messages.

// subject is what a message is about.
type subject struct {
	order     string
	codes     []string
	others    []string
	givesBack bool // to the codes of its order
}

// named is a customer, an order or a code in the body of a command.
type named struct {
	ID       string `json:"id"`
	SourceID string `json:"source_id"`
	Email    string `json:"email"`
	Phone    string `json:"phone"`
}

// lookUp finds the subjects of a batch.
func (e *Events) lookUp(ctx context.Context, project uint32, batch []*inMessage) error {
	var all sync.WaitGroup
	errs := make([]error, len(batch))
	for i, m := range batch {
		all.Go(func() {
			c := core.OwnCall(project)
			m.subject, errs[i] = e.subjectOf(ctx, &c, &m.command)
		})
	}
	all.Wait()
	return cmp.Or(errs...)
}

func (e *Events) subjectOf(ctx context.Context, c *core.Call, cmd *wire.Command) (s subject, err error) {
	var body struct {
		named
		Status      string  `json:"status"`
		Order       named   `json:"order"`
		Customer    named   `json:"customer"`
		Redeemables []named `json:"redeemables"`
	}
	_ = json.Unmarshal(cmd.Body, &body) // what cannot be read is refused, in any order
	switch cmd.Type {
	case wire.CommandPutOrder:
		body.Order, s.givesBack = body.named, body.Status == wire.OrderCanceled
	case wire.CommandPutCustomer:
		body.Customer = body.named
	case wire.CommandChangeOrder:
		body.Order, s.givesBack = named{ID: cmd.OrderID}, true
	case wire.CommandRollBack, wire.CommandReturn:
		body.Order, s.givesBack = named{ID: cmd.RedemptionID}, true
		s.others = append(s.others, "redemption "+cmd.RedemptionID)
	}
	s.others = append(s.others, e.namesOfCustomer(c, &body.Customer)...)
	for _, r := range body.Redeemables {
		s.codes = append(s.codes, e.offers.NameOfCode(c, r.ID))
	}
	if s.order = body.Order.SourceID; body.Order.ID == "" && !s.givesBack {
		return s, nil
	}
	order, codes, err := e.offers.Concerns(ctx, c, cmp.Or(body.Order.ID, s.order))
	if offers.IsForGood(err) || core.IsKey(err, wire.KeyInternalError) {
		return s, nil // the command meets the same, and holds up no other
	}
	if s.order = cmp.Or(order, s.order); s.givesBack {
		s.codes = append(s.codes, codes...)
	}
	return s, err
}

func (e *Events) namesOfCustomer(c *core.Call, said *named) (names []string) {
	if *said == (named{}) {
		return nil
	}
	known := ""
	who, err := e.offers.IdentifyCustomer(c, offers.ProjectOf(c, e.core.Catalog.View()), &wire.Customer{ID: said.ID, SourceID: said.SourceID, Email: said.Email, Phone: said.Phone})
	if err == nil && who.ID != (coupon.ID{}) { // else the command is refused, or makes her
		known = e.offers.CustomerID(e.offers.LeadingID(who.ID))
	}
	for _, name := range [...]string{"customer " + known, "customer " + said.ID, "customer " + said.SourceID,
		"email " + coupon.EmailName(said.Email, true), "phone " + coupon.PhoneName(said.Phone)} {
		if !strings.HasSuffix(name, " ") {
			names = append(names, name)
		}
	}
	return names
}

// turns has the messages of a batch that were begun.
type turns struct {
	newest  map[string]*inMessage // by what they are about
	codesOf map[string][]string   // orders
}

// begin puts a message behind the newest ones that are about the same.
func (t *turns) begin(m *inMessage) {
	m.over, m.after, m.failed = make(chan struct{}), nil, nil
	behind := func(kind string, names ...string) {
		for _, name := range names {
			if before := t.newest[kind+name]; name != "" && before != nil && before != m {
				m.after = append(m.after, before)
			}
			t.newest[kind+name] = m
		}
	}
	s := &m.subject
	behind("message ", m.knownBy) // one that came twice is known the second time
	behind("order ", s.order)
	behind("code ", s.codes...)
	behind("", s.others...)
	if s.order != "" {
		if s.givesBack {
			behind("code ", t.codesOf[s.order]...)
		}
		t.codesOf[s.order] = append(t.codesOf[s.order], s.codes...)
	}
}
