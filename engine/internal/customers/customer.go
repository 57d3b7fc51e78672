package customers

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// PutCustomer creates a customer, or updates the one with the request's ID or source ID. Without
// either, the idempotency key identifies the new customer.
func (svc *Service) PutCustomer(ctx context.Context, c core.Call, req *wire.Customer) (*wire.CustomerAnswer, error) {
	id, err := svc.StoreCustomer(ctx, &c, req)
	if err != nil {
		return nil, err
	}
	svc.domain.AuditCustomer(ctx, &c, "customer.updated", svc.domain.CustomerID(id), req)
	return svc.changedCustomer(&c, id)
}

// StoreCustomer is PutCustomer, returning only the ID.
func (svc *Service) StoreCustomer(ctx context.Context, c *core.Call, req *wire.Customer) (coupon.ID, error) {
	if err := svc.domain.MayEdit(ctx, c); err != nil {
		return coupon.ID{}, err
	}
	req = svc.WithoutForeignID(req)
	ch := customerChange{e: svc, c: c, create: req, requested: req, edit: func(now *wire.Customer) { MergeProfile(now, req) }}
	if err := ch.chooseName(req); err != nil {
		return coupon.ID{}, err
	}
	ch.id = svc.identifyCustomerChange(c, core.OpCustomer, ch.name, []byte(req.ID), []byte(req.SourceID), req.AppendProfile(nil))
	if ch.synthetic && c.Key != "" {
		ch.randomizeName()
	}
	if ch.name.ID != (coupon.ID{}) {
		ch.create = nil
	}
	id, err := ch.run(ctx)
	if core.IsKey(err, wire.KeyNotFound) {
		err = core.MissingRef(c, "customer", req.ID, "customer.id")
	}
	return id, err
}

// WithoutForeignID drops an ID issued by another server if the request has other identifying fields, so
// that exported customers can be sent unchanged.
func (svc *Service) WithoutForeignID(req *wire.Customer) *wire.Customer {
	if _, ours := svc.core.Secret.ParseID(coupon.PrefixCustomer, req.ID); ours || req.SourceID+req.Email+req.Phone+req.Name == "" {
		return req
	}
	here := *req
	here.ID = ""
	return &here
}

// chooseName chooses the customer's lookup name, in order of preference: ID, source ID, email or
// phone, idempotency key (so that a retry finds its slot and receipt, P3), or a random value.
func (ch *customerChange) chooseName(req *wire.Customer) error {
	e, c := ch.e, ch.c
	p := domain.ProjectOf(c, e.core.Catalog.View())
	names, source := e.domain.RequestIdentifiers(nil, p, req), []byte(req.SourceID)
	switch {
	case req.ID != "":
		id, ok := e.core.Secret.ParseID(coupon.PrefixCustomer, req.ID)
		if !ok {
			return core.MissingRef(c, "customer", req.ID, "customer.id")
		}
		ch.name = domain.CustomerName{ID: id}
		return nil
	case req.SourceID != "":
	case len(names) > 0:
		ch.name = domain.CustomerName{Source: names[0].Hash}
		return nil
	case c.Key != "":
		ch.synthetic, source = true, []byte("\x00key\x00"+c.Key)
	case req.HasProfile():
		ch.synthetic, source = true, make([]byte, 16)
		rand.Read(source) // never fails
	default:
		return core.Field(c, wire.KeyInvalidCustomer, "source_id", "contains no customer data")
	}
	ch.name = domain.CustomerName{Source: e.core.Secret.Hash(p.ID, coupon.DomainCustomer, source)}
	return nil
}

// randomizeName replaces a key-derived name with a random one in the same slot. Retries then find the
// same receipt, and a key reused after its receipt expires matches no customer.
func (ch *customerChange) randomizeName() {
	var b [16]byte
	rand.Read(b[:]) // never fails
	le := binary.LittleEndian
	ch.name.Source = domain.InSlot(coupon.Hash{Hi: le.Uint64(b[:]), Lo: le.Uint64(b[8:])}, ch.name.Slot())
}

// Customer returns a customer by ID or source ID. The read is linearizable.
func (svc *Service) Customer(ctx context.Context, c core.Call, ref string) (*wire.CustomerAnswer, error) {
	v, err := svc.CurrentCustomer(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.customerWithSummary(ctx, &c, v.ID)
}

// CurrentCustomer reads a customer by ID or source ID after a read index.
func (svc *Service) CurrentCustomer(ctx context.Context, c *core.Call, ref, role string) (*tables.CustomerView, error) {
	if err := svc.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	view := svc.core.Catalog.View()
	if err := core.StillAllowed(c, view); err != nil {
		return nil, err
	}
	p := domain.ProjectOf(c, view)
	v := new(tables.CustomerView)
	if !svc.domain.FindCustomer(p, ref, v) {
		return nil, core.Missing(c, "customer", ref)
	}
	return v, nil
}

// readCustomer renders a customer. uncounted is the error that prevented a summary.
func (svc *Service) readCustomer(c *core.Call, id coupon.ID) (out *wire.CustomerAnswer, uncounted, err error) {
	var v tables.CustomerView
	if out, err = svc.readProfile(c, id, &v); err != nil {
		return nil, nil, err
	}

	return out, svc.customerCounts(c, v.ID, out), nil
}

// Profile renders a customer from this node's state, without the summary. It checks no permissions.
func (svc *Service) Profile(c *core.Call, id coupon.ID) (*wire.CustomerAnswer, error) {
	return svc.readProfile(c, id, new(tables.CustomerView))
}

func (svc *Service) readProfile(c *core.Call, id coupon.ID, v *tables.CustomerView) (*wire.CustomerAnswer, error) {
	if !svc.core.ShardOf(id.Slot).State.Customer(c.Caller.Project, id, v) {
		return nil, core.Missing(c, "customer", svc.domain.CustomerID(id))
	}

	var requested wire.Customer
	if err := domain.DecryptProfile(v, &requested); err != nil {
		return nil, core.AsWire(c, err)
	}

	return svc.render.CustomerResponse(v.ID, &requested, v.Created, v.Updated), nil
}

// changedCustomer renders a customer after a change. If they were erased before a retry, it returns
// their ID without a profile.
func (svc *Service) changedCustomer(c *core.Call, id coupon.ID) (*wire.CustomerAnswer, error) {
	out, uncounted, err := svc.readCustomer(c, id)
	if uncounted != nil { // the change itself succeeded
		svc.core.Log.Info("returning an updated customer without a summary", "reason", uncounted)
	}
	if !core.IsKey(err, wire.KeyNotFound) {
		return out, err
	}
	var rec journal.Record
	switch ok, unread := domain.Event(svc.core.ShardOf(id.Slot), id, &rec); {
	case unread != nil:
		return nil, domain.HistoryError(c, unread)
	case !ok:
		return nil, err
	}
	out = svc.render.CustomerResponse(id, &wire.Customer{}, rec.Stamp, rec.Stamp)
	out.Deleted = true
	return out, nil
}

// UpdateCustomer applies a partial update; null clears a field. Metadata is merged by key, and the
// address is replaced as a whole.
func (svc *Service) UpdateCustomer(ctx context.Context, c core.Call, ref string, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	if err := svc.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	requested, err := json.Marshal(req)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	ch := customerChange{e: svc, c: &c, name: svc.domain.CustomerName(domain.ProjectOf(&c, svc.core.Catalog.View()), ref),
		requested: &wire.Customer{ID: ref, Email: req.Email.Value, Phone: req.Phone.Value},
		edit:      func(now *wire.Customer) { patchCustomer(now, req) }}
	ch.id = svc.identifyCustomerChange(&c, core.OpPatch, ch.name, requested)
	id, err := ch.run(ctx)
	if core.IsKey(err, wire.KeyNotFound) {
		err = core.Missing(&c, "customer", ref)
	}
	if err != nil {
		return nil, err
	}
	svc.domain.AuditCustomer(ctx, &c, "customer.updated", svc.domain.CustomerID(id), req)
	return svc.changedCustomer(&c, id)
}

func patchCustomer(now *wire.Customer, req *wire.CustomerUpdate) {
	for _, f := range [...]struct {
		to *string
		w  *wire.Opt[string]
	}{
		{&now.Name, &req.Name}, {&now.Description, &req.Description}, {&now.Email, &req.Email},
		{&now.Phone, &req.Phone}, {&now.Birthdate, &req.Birthdate}, {&now.Birthday, &req.Birthday},
	} {
		if f.w.Set {
			*f.to = f.w.Value
		}
	}
	if req.Address.Set {
		now.Address = req.Address.Value
	}
	if req.Metadata.Null {
		now.Metadata = nil
	}
	now.Metadata = now.Metadata.Patch(req.Metadata.Value)
}

// DeleteCustomer erases a customer by destroying the profile's encryption key, which is purged from
// the log and snapshots soon after. Earlier backups still contain it. Redemptions keep an anonymous
// ID.
func (svc *Service) DeleteCustomer(ctx context.Context, c core.Call, ref string) error {
	id, err := svc.eraseCustomer(ctx, &c, ref)
	if err == nil {
		svc.domain.AuditCustomer(ctx, &c, "customer.deleted", svc.domain.CustomerID(id), nil)
	}
	return err
}

// DeleteCustomerPermanently is DeleteCustomer with the response of the legacy endpoint.
func (svc *Service) DeleteCustomerPermanently(ctx context.Context, c core.Call, ref string) (*wire.PermanentDeletion, error) {
	id, err := svc.eraseCustomer(ctx, &c, ref)
	if err != nil {
		return nil, err
	}

	customer := svc.domain.CustomerID(id)
	svc.domain.AuditCustomer(ctx, &c, "customer.deleted", customer, nil)

	return &wire.PermanentDeletion{ID: "rtf_" + strings.TrimPrefix(customer, coupon.PrefixCustomer), CreatedAt: wire.Time(svc.core.Clock.UnixMilli()),
		RelatedObjectID: customer, RelatedObject: "customer", Status: wire.AsyncDone, Data: wire.DeletedData{Customer: 1}, Object: "pernament_deletion"}, nil
}

// eraseCustomer erases a customer and returns their ID.
func (svc *Service) eraseCustomer(ctx context.Context, c *core.Call, ref string) (coupon.ID, error) {
	var noID coupon.ID
	if err := svc.domain.MayEdit(ctx, c); err != nil {
		return noID, err
	}
	name := svc.domain.CustomerName(domain.ProjectOf(c, svc.core.Catalog.View()), ref)
	id := svc.identifyCustomerChange(c, core.OpErase, name)
	g := svc.core.ShardOf(name.Slot())
	if customer, done, err := svc.replayCustomerChange(c, name, journal.KindForget, id); done {
		if err != nil {
			return noID, err
		}
		return customer, svc.recordErasure(ctx, c)
	}
	customer, ok := name.Find(g.State, c.Caller.Project)
	if !ok {
		return noID, core.Missing(c, "customer", ref)
	}
	if err := svc.checkErasable(c); err != nil {
		return noID, err
	}
	defer svc.node.EraseSoon() // even if the outcome is unknown
	svc.domain.Hooks.Mail.DropMailsTo(c.Caller.Project, customer)
	cmd := svc.core.Command(c, journal.KindForget, name.Slot(), id, svc.core.Catalog.View().Index())
	reply, err := svc.core.Propose(ctx, g, shard.AppendForget(cmd, &shard.Forget{Project: c.Caller.Project, ID: customer}))
	if err != nil {
		return noID, core.Replication(c, err)
	}
	if reply.Outcome == coupon.NotFound {
		return noID, core.Missing(c, "customer", ref)
	}
	if reply.Outcome != coupon.OK {
		return noID, core.Declined(c, reply.Outcome, "")
	}
	return customer, svc.recordErasure(ctx, c)
}

// checkErasable is CheckWritable plus a capacity check of the erasure list.
func (svc *Service) checkErasable(c *core.Call) error {
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}
	switch hasCapacity, err := svc.node.Erasures.HasCapacity(); {
	case err != nil:
		return core.Fail(c, wire.KeyUnavailable, "The erasure list cannot be written; restart the server")
	case !hasCapacity:
		return core.Fail(c, wire.KeyCapacity, "The erasure list is full. Export your data, and import it into a new server")
	}
	return nil
}

// recordErasure updates the erasure list. It must precede the acknowledgment.
func (svc *Service) recordErasure(ctx context.Context, c *core.Call) error {
	if err := svc.node.Erasures.CatchUp(svc.core.Shards); err != nil {
		svc.core.Log.Error("failed to add a customer to the erasure list", "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "The customer was erased but is not on the erasure list yet; retry the request")
	}
	svc.node.ListErasedOrders(ctx)
	return nil
}
