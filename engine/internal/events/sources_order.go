package events

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A message waits for earlier ones with the same subject. A subject has aliases (an order's ID,
// source ID and redemptions), so these are resolved before each batch. Earlier batches have
// finished by then, and objects created within the batch have only the identifiers in its messages.

// subject lists the objects that a message affects.
type subject struct {
	order   string
	codes   []string
	others  []string
	refunds bool // refunds to its order's codes
}

// objectRef is a customer, an order or a code in the body of a command.
type objectRef struct {
	ID       string `json:"id"`
	SourceID string `json:"source_id"`
	Email    string `json:"email"`
	Phone    string `json:"phone"`
}

// resolveSubjects finds the subjects of a batch.
func (e *Events) resolveSubjects(ctx context.Context, project uint32, batch []*inMessage) error {
	var all sync.WaitGroup
	errs := make([]error, len(batch))
	for i, m := range batch {
		all.Go(func() {
			c := core.SystemCall(project)
			m.subject, errs[i] = e.subjectOf(ctx, &c, &m.command)
		})
	}
	all.Wait()
	return cmp.Or(errs...)
}

func (e *Events) subjectOf(ctx context.Context, c *core.Call, cmd *wire.Command) (s subject, err error) {
	var body struct {
		objectRef
		Status      string      `json:"status"`
		Order       objectRef   `json:"order"`
		Customer    objectRef   `json:"customer"`
		Redeemables []objectRef `json:"redeemables"`
	}
	_ = json.Unmarshal(cmd.Body, &body) // malformed commands are rejected in any order
	switch cmd.Type {
	case wire.CommandPutOrder:
		body.Order, s.refunds = body.objectRef, body.Status == wire.OrderCanceled
	case wire.CommandPutCustomer:
		body.Customer = body.objectRef
	case wire.CommandChangeOrder:
		body.Order, s.refunds = objectRef{ID: cmd.OrderID}, true
	case wire.CommandRollBack, wire.CommandReturn:
		body.Order, s.refunds = objectRef{ID: cmd.RedemptionID}, true
		s.others = append(s.others, "redemption "+cmd.RedemptionID)
	}
	s.others = append(s.others, e.namesOfCustomer(c, &body.Customer)...)
	for _, r := range body.Redeemables {
		name, err := e.redemption.NameOfCode(c, r.ID)
		if err != nil {
			return s, err
		}
		s.codes = append(s.codes, name)
	}
	if s.order = body.Order.SourceID; body.Order.ID == "" && !s.refunds {
		return s, nil
	}
	order, codes, err := e.redemption.OrderAndCodes(ctx, c, cmp.Or(body.Order.ID, s.order))
	if domain.IsPermanentError(err) || core.IsKey(err, wire.KeyInternalError) {
		return s, nil // the command will fail the same way; do not block others
	}
	if s.order = cmp.Or(order, s.order); s.refunds {
		s.codes = append(s.codes, codes...)
	}
	return s, err
}

func (e *Events) namesOfCustomer(c *core.Call, input *objectRef) (names []string) {
	if *input == (objectRef{}) {
		return nil
	}
	known := ""
	customer, err := e.customers.IdentifyCustomer(c, domain.ProjectOf(c, e.core.Catalog.View()), &wire.Customer{ID: input.ID, SourceID: input.SourceID, Email: input.Email, Phone: input.Phone})
	// otherwise the command fails or creates the customer
	if err == nil && customer.ID != (coupon.ID{}) {
		known = e.domain.CustomerID(e.domain.CanonicalCustomerID(customer.ID))
	}
	for _, name := range [...]string{"customer " + known, "customer " + input.ID, "customer " + input.SourceID,
		"email " + coupon.EmailName(input.Email, true), "phone " + coupon.PhoneName(input.Phone)} {
		if !strings.HasSuffix(name, " ") {
			names = append(names, name)
		}
	}
	return names
}

// dependencies tracks the dependencies within a batch.
type dependencies struct {
	newest  map[string]*inMessage // by subject
	codesOf map[string][]string   // by order
}

// add makes m depend on the latest message for each of its subjects.
func (t *dependencies) add(m *inMessage) {
	m.done, m.after, m.failed = make(chan struct{}), nil, nil
	behind := func(kind string, names ...string) {
		for _, name := range names {
			if before := t.newest[kind+name]; name != "" && before != nil && before != m {
				m.after = append(m.after, before)
			}
			t.newest[kind+name] = m
		}
	}
	s := &m.subject
	behind("message ", m.dedupKey) // serialize duplicates so that the second is detected
	behind("order ", s.order)
	behind("code ", s.codes...)
	behind("", s.others...)
	if s.order != "" {
		if s.refunds {
			behind("code ", t.codesOf[s.order]...)
		}
		t.codesOf[s.order] = append(t.codesOf[s.order], s.codes...)
	}
}
