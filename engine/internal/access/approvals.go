package access

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// An approval request is a catalog document holding the pending change and the call that applies
// it. Packages campaigns and vouchers determine which changes require approval.

var requestKind = core.DocumentKind{Kind: catalog.DocumentRequest, Name: "request", Op: core.OpRequest, Invalid: wire.KeyPayloadTooLarge}

const (
	// pendingRequestTTL outlasts a one-week vacation.
	pendingRequestTTL = 10 * 24 * time.Hour
	// requestRetention runs from the last update. The audit log keeps its entries longer.
	requestRetention = 30 * 24 * time.Hour
	// approvalTTL is the time to apply an approved change or download its file. Idempotency keys
	// and exports last a day.
	approvalTTL = 23 * time.Hour
	// requestsWaitingMax is per requester; requestsMax is per project.
	requestsWaitingMax = 50
	requestsMax        = 500
	reasonCharsMax     = 500
)

// approvalRequest is a stored approval request. While pending it is keyed by a hash of requester and
// change, so that retries find it.
type approvalRequest struct {
	Status string             `json:"status"`
	Need   core.PendingChange `json:"subject"`
	Reason string             `json:"reason,omitempty"`
	// Requester and Decider are actors. Person is the member behind the requester, or 0 if unknown.
	Requester uint32 `json:"asker"`
	Person    uint32 `json:"person,omitempty"`
	Decider   uint32 `json:"decider,omitempty"`
	DecidedAt int64  `json:"decided_at,omitempty"`
	Answer    string `json:"answer,omitempty"`
	Result    string `json:"result,omitempty"`
	Kept      string `json:"kept,omitempty"`
	SendAgain bool   `json:"send_again,omitempty"`
	// Call may contain codes and addresses. Its JSON name excludes it from the audit log, and it is
	// cleared when the request closes.
	Call *storedCall `json:"secret,omitempty"`
}

type storedCall struct {
	core.Repeat
	Key  string             `json:"key,omitempty"` // the caller's idempotency key
	File *wire.ExportCreate `json:"file,omitempty"`
}

// personOf returns the member behind an actor (for a key, its creator), or 0 if unknown.
func personOf(v catalog.View, actor uint32) uint32 {
	if actor&catalog.ActorStaff != 0 {
		return actor &^ catalog.ActorStaff
	}
	if k := v.Key(actor); k != nil {
		return k.Maker
	}
	return 0
}

// Ask creates an approval request for a call just rejected for lack of approval. The returned error
// identifies the request.
func (p *Service) Ask(ctx context.Context, c core.Call) error {
	if err := p.domain.MayEdit(ctx, &c); err != nil {
		return err
	}
	need := core.PendingChangeOf(&c)
	if need == nil {
		return core.Fail(&c, wire.KeyInvalidPayload, "The request does not require approval")
	}
	body := &approvalRequest{Need: *need, Reason: c.Ask.Reason, Call: &storedCall{Repeat: c.Ask.Again, Key: c.Key}}
	if need.ByJob && (c.Ask.Again.Upload || len(c.Ask.Again.Body) > catalog.RawBytesMax/4) {
		body.SendAgain, body.Call = true, nil
	}
	out, err := p.addRequest(ctx, &c, body)
	if err != nil {
		return err
	}
	waits := core.Fail(&c, wire.KeyReleaseRequested, "")
	waits.ResourceID, waits.ResourceType = out.ID, requestKind.Name
	return waits
}

// AskForFile requests approval to export a campaign's available codes.
func (p *Service) AskForFile(ctx context.Context, c core.Call, req *wire.FileRequest) (*wire.Request, error) {
	m, err := p.domain.FindCampaign(ctx, &c, req.CampaignID, core.RoleUser)
	if err == nil && req.KeepCodes {
		err = vouchers.CheckReservable(&c, m)
	}
	if err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	need := p.campaigns.NewCampaignChange(v, m)
	need.Kind, need.Changes = wire.RequestFile, []wire.RequestChange{{Field: "keep_codes", After: fmt.Append(nil, req.KeepCodes)}}
	singleUse := vouchers.IsSingleUse(m) && !req.ManyUses
	if singleUse {
		need.Changes = append(need.Changes, wire.RequestChange{Field: "single_use_only", After: fmt.Append(nil, true)})
	}
	need.Codes, err = p.vouchers.CountForExport(v, m, p.vouchers.FreeSpans(v, m), singleUse)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	if need.Codes == 0 {
		return nil, vouchers.ErrNoFreeCodes(&c)
	}
	file := &wire.ExportCreate{ExportedObject: "voucher", Amounts: wire.AmountsMajor, FreeCodes: true, KeepCodes: req.KeepCodes, Purpose: req.Reason,
		SingleUse: singleUse, Parameters: wire.ExportParameters{CampaignID: m.ID, Fields: []string{"code"}}}
	return p.addRequest(ctx, &c, &approvalRequest{Need: *need, Reason: req.Reason, Call: &storedCall{File: file}})
}

func (p *Service) addRequest(ctx context.Context, c *core.Call, body *approvalRequest) (*wire.Request, error) {
	if body.Reason = strings.TrimSpace(body.Reason); !utf8.ValidString(body.Reason) || utf8.RuneCountInString(body.Reason) > reasonCharsMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "reason", fmt.Sprintf("must be a string of at most %d characters", reasonCharsMax))
	}
	body.Status, body.Requester = wire.RequestWaiting, p.core.Actor(c)
	body.Person = personOf(p.core.Catalog.View(), body.Requester)
	key, err := keyOfRequest(body)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := p.pruneRequests(ctx, c.Caller.Project, 1); err != nil {
		return nil, err
	}
	if d, ok := p.core.Catalog.View().DocumentByRef(c.Caller.Project, requestKind.Kind, key); ok {
		return p.renderRequest(c, d), nil
	}
	if err := p.checkRequestCapacity(c, body); err != nil {
		return nil, err
	}
	d, err := p.createRequest(ctx, c, key, body)
	if first, ok := p.core.Catalog.View().DocumentByRef(c.Caller.Project, requestKind.Kind, key); ok && core.IsWriteConflict(err) {
		return p.renderRequest(c, first), nil
	}
	if err != nil {
		return nil, err
	}
	out := p.renderRequest(c, d)
	for _, member := range p.approvers(c.Caller.Project, body.Person) {
		p.sendApprovalMail(ctx, c, member, mails.RequestWaits, out.AskedBy.Name, out)
	}
	return out, nil
}

// keyOfRequest hashes the requester and the change, ignoring the reason.
func keyOfRequest(body *approvalRequest) (string, error) {
	need := body.Need
	need.Offer = nil // so that a retry finds a request of v1.4.0
	identity := []any{body.Requester, &need}
	if body.Call != nil {
		identity = append(identity, &body.Call.Repeat, body.Call.Key)
	}
	text, err := json.Marshal(identity)
	return fmt.Sprintf("%x", sha256.Sum256(text))[:32], err
}

func (p *Service) checkRequestCapacity(c *core.Call, body *approvalRequest) error {
	owned, all := 0, 0
	p.eachRequest(c.Caller.Project, func(_ *catalog.Document, other *approvalRequest) {
		if all++; other.Status == wire.RequestWaiting && other.Requester == body.Requester {
			owned++
		}
	})
	switch {
	case len(p.approvers(c.Caller.Project, body.Person)) == 0:
		return core.Fail(c, wire.KeyForbidden, "No approver is available: add another owner or admin")
	case owned >= requestsWaitingMax || all >= requestsMax:
		return core.Fail(c, wire.KeyForbidden, "Too many approval requests are pending: resolve or withdraw some")
	}
	return nil
}

// putRequest stores a request if old is current. On conflict the error satisfies core.IsWriteConflict.
func (p *Service) putRequest(ctx context.Context, c *core.Call, old *catalog.Document, body *approvalRequest) (*catalog.Document, error) {
	put := &catalog.PutDocument{Document: old.Ordinal, Basis: old.Version}
	if body.Status == wire.RequestWaiting || body.Status == wire.RequestReleased {
		put.Key = old.Key
	} else {
		body.Call = nil
	}
	var err error
	if put.Body, err = encodeRequest(c, body); err != nil {
		return nil, err
	}
	return p.core.PutDocument(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, requestKind, put.Body, put)
}

func encodeRequest(c *core.Call, body *approvalRequest) ([]byte, error) {
	text, err := json.Marshal(body)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	// Leave space for the decision.
	if body.Status == wire.RequestWaiting && len(text) > waitingBytesMax {
		return nil, core.Fail(c, wire.KeyPayloadTooLarge, "The change is too large for an approval request: split it up")
	}
	return text, nil
}

// decisionBytesMax fits reasonCharsMax JSON-escaped characters and the other decision fields.
const decisionBytesMax = 6*reasonCharsMax + 500

const waitingBytesMax = catalog.RawBytesMax - decisionBytesMax

// eachRequest visits the requests of a project, the oldest first.
func (p *Service) eachRequest(project uint32, visit func(*catalog.Document, *approvalRequest)) {
	var all []*catalog.Document
	p.core.Catalog.View().EachDocument(project, requestKind.Kind, func(d *catalog.Document) { all = append(all, d) })
	slices.SortFunc(all, func(a, b *catalog.Document) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	for _, d := range all {
		if body, ok := p.requests.Of(d); ok {
			visit(d, body)
		}
	}
}

// approvers returns a project's active owners and admins, excluding one member.
func (p *Service) approvers(project, except uint32) (all []*catalog.Document) {
	p.core.Catalog.View().EachDocument(p.campaigns.Default().Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		if role := p.roleIn(project, d); d.Ordinal != except && (role == staff.Owner || role == staff.Admin) {
			all = append(all, d)
		}
	})
	return all
}

// Deciders returns the number of a project's approvers.
func (p *Service) Deciders(project uint32) int { return len(p.approvers(project, 0)) }

// roleOf returns 0 for a member who cannot sign in.
func (p *Service) roleOf(member *catalog.Document) staff.Role {
	if member == nil {
		return 0
	}
	m := p.renderMember(member)
	role, err := staff.ParseRole(m.Role)
	if err != nil || m.State != wire.StaffActive {
		return 0
	}
	return role
}

// sendApprovalMail notifies a member of a request, if email is available.
func (p *Service) sendApprovalMail(ctx context.Context, c *core.Call, to *catalog.Document, template, actorName string, r *wire.Request) {
	if !p.SendsMail() || p.roleIn(c.Caller.Project, to) == 0 {
		return
	}
	own, page := p.campaigns.Default(), "/console/requests"
	if c.Caller.Project != own.Caller.Project {
		page = "/console/p/" + domain.ProjectOf(c, p.core.Catalog.View()).ID + "/requests"
	}
	values := map[string]string{"who": actorName, "about": r.About.Name, "link": p.PublicAddress(page)}
	member := p.renderMember(to)
	if err := p.mailMember(ctx, &own, &member, Mail{Template: template, Values: values}); err != nil {
		p.core.WarnThrottled("mails-request", "failed to queue an approval email", "member", to.ID, "error", err)
	}
}

// Requests lists the approval requests visible to the caller, newest first.
func (p *Service) Requests(ctx context.Context, c core.Call) (*wire.Requests, error) {
	if _, err := p.Project(ctx, c); err != nil {
		return nil, err
	}
	out := &wire.Requests{Object: "requests", Data: []wire.Request{}, Deciders: []wire.Actor{}}
	p.eachRequest(c.Caller.Project, func(d *catalog.Document, body *approvalRequest) {
		if p.canViewRequest(&c, body) {
			out.Data = append(out.Data, *p.renderRequest(&c, d))
		}
	})
	slices.Reverse(out.Data)
	for _, member := range p.approvers(c.Caller.Project, personOf(p.core.Catalog.View(), p.core.Actor(&c))) {
		out.Deciders = append(out.Deciders, p.renderActor(&c, member.Ordinal|catalog.ActorStaff))
	}
	return out, nil
}

// Request returns an approval request.
func (p *Service) Request(ctx context.Context, c core.Call, id string) (*wire.Request, error) {
	d, body, err := p.findRequest(ctx, &c, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}

	out := p.renderRequest(&c, d)
	if out.Products, err = p.productsOf(d, body, out.Status); err != nil {
		return nil, core.AsWire(&c, err)
	}

	return out, nil
}

// findRequest returns a copy of the body.
func (p *Service) findRequest(ctx context.Context, c *core.Call, id, role string) (*catalog.Document, *approvalRequest, error) {
	d, err := p.core.FindDocument(ctx, c, requestKind, id, role)
	if err != nil {
		return nil, nil, err
	}
	body, ok := p.requests.Of(d)
	if !ok || !p.canViewRequest(c, body) {
		return nil, nil, core.Missing(c, requestKind.Name, id)
	}
	own := *body
	return d, &own, nil
}

// canViewRequest reports whether the caller is the requester or may read the audit log.
func (p *Service) canViewRequest(c *core.Call, body *approvalRequest) bool {
	return p.core.Actor(c) == body.Requester || c.Caller.Role == core.RoleAdmin && c.Caller.May(staff.Audit, staff.Read)
}

// renderActor renders an actor. Non-admin keys do not see other actors' names.
func (p *Service) renderActor(c *core.Call, actor uint32) wire.Actor {
	v := p.core.Catalog.View()
	reader := p.campaigns.Default()
	out := *cmp.Or(p.domain.RenderActor(&reader, v, actor), &wire.Actor{Type: wire.ActorProgram})
	if actor&catalog.ActorStaff != 0 {
		if member, ok := p.staffMembers.Of(v.Document(actor &^ catalog.ActorStaff)); ok {
			out.Name = cmp.Or(member.Name, out.Name)
		}
	}
	if c.Caller.Role != core.RoleAdmin && actor != p.core.Actor(c) {
		out.Name = ""
	}
	return out
}

func (p *Service) renderRequest(c *core.Call, d *catalog.Document) *wire.Request {
	out := &wire.Request{ID: d.ID, Object: "request", CreatedAt: wire.Time(d.Created)}
	body, ok := p.requests.Of(d)
	if !ok {
		return out
	}
	out.Status, out.RequestSubject, out.Reason, out.AskedBy = p.statusOf(d, body), body.Need.RequestSubject, body.Reason, p.renderActor(c, body.Requester)
	out.Changes = append(slices.Clip(out.Changes), p.termsOf(d, body, out.Status)...)
	out.Mine, out.MayDecide = p.core.Actor(c) == body.Requester, out.Status == wire.RequestWaiting && p.authorizeDecision(c, body) == nil
	out.Answer, out.ResultID, out.SendAgain, out.DecidedAt = decisionMessage(body, out.Status), body.Result, body.SendAgain, wire.Time(body.DecidedAt)
	if body.Person != 0 && body.Requester&catalog.ActorStaff == 0 {
		out.AskedAs = new(p.renderActor(c, body.Person|catalog.ActorStaff))
	}
	if out.KeptID = body.Kept; body.Decider != 0 {
		by := p.renderActor(c, body.Decider)
		out.DecidedBy = &by
	}
	switch {
	case out.Status == wire.RequestWaiting:
		out.ExpiresAt = wire.Time(d.Created + pendingRequestTTL.Milliseconds())
	case out.Status == wire.RequestReleased, out.Status == wire.RequestDone && out.Kind == wire.RequestFile:
		out.ExpiresAt = wire.Time(body.DecidedAt + approvalTTL.Milliseconds())
	}
	return out
}

// statusOf returns the effective status, accounting for expiry and later changes.
func (p *Service) statusOf(d *catalog.Document, body *approvalRequest) string {
	v := p.core.Catalog.View()
	now := p.core.ExpiryTime(v)
	switch {
	case body.Status == wire.RequestWaiting && now >= d.Created+pendingRequestTTL.Milliseconds(),
		body.Status == wire.RequestReleased && now >= body.DecidedAt+approvalTTL.Milliseconds():
		return wire.RequestExpired
	case body.Status == wire.RequestWaiting && p.campaigns.IsStale(v, body.asWaiting(d)):
		return wire.RequestStale
	case body.Status == wire.RequestWaiting && body.Requester&catalog.ActorStaff != 0 && p.roleIn(d.Project, v.Document(body.Person)) == 0:
		return wire.RequestFailed
	}
	return body.Status
}

const requesterGoneMessage = "The requester no longer has access"

func decisionMessage(body *approvalRequest, status string) string {
	if body.Status == wire.RequestWaiting && status == wire.RequestFailed {
		return requesterGoneMessage
	}
	return body.Answer
}

// RequestedFile returns the ID of an approved export, to its requester only.
func (p *Service) RequestedFile(ctx context.Context, c core.Call, id string) (export string, err error) {
	_, body, err := p.findRequest(ctx, &c, id, core.RoleViewer)
	switch {
	case err != nil:
		return "", err
	case p.core.Actor(&c) != body.Requester:
		return "", core.Fail(&c, wire.KeyForbidden, "Only the requester can download the file")
	case body.Need.Kind != wire.RequestFile || body.Status != wire.RequestDone:
		return "", core.Fail(&c, wire.KeyNotFound, "No file was provided for this request")
	case p.core.ExpiryTime(p.core.Catalog.View()) >= body.DecidedAt+approvalTTL.Milliseconds():
		return "", core.Fail(&c, wire.KeyNotFound, "The file expired after a day: an owner or admin can export it again")
	}
	return body.Result, nil
}
