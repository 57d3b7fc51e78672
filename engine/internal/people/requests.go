package people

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

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// An approval request is a catalog document holding the pending change and the call that applies
// it. Package offers determines which changes require approval.

var requestKind = core.DocumentKind{Kind: catalog.DocumentRequest, Name: "request", Op: core.OpRequest, Invalid: wire.KeyPayloadTooLarge}

const (
	// requestWaits outlasts a one-week vacation.
	requestWaits = 10 * 24 * time.Hour
	// requestKept runs from the last update. The audit log keeps its entries longer.
	requestKept = 30 * 24 * time.Hour
	// releaseLasts is the time to apply an approved change or download its file. Idempotency keys
	// and exports last a day.
	releaseLasts = 23 * time.Hour
	// requestsWaitingMax is per requester; requestsMax is per project.
	requestsWaitingMax = 50
	requestsMax        = 500
	reasonCharsMax     = 500
)

// requestBody is a stored approval request. While pending it is keyed by a hash of requester and
// change, so that retries find it.
type requestBody struct {
	Status string    `json:"status"`
	Need   core.Need `json:"subject"`
	Reason string    `json:"reason,omitempty"`
	// Asker and Decider are actors. Person is the member behind the requester, or 0 if unknown.
	Asker     uint32 `json:"asker"`
	Person    uint32 `json:"person,omitempty"`
	Decider   uint32 `json:"decider,omitempty"`
	DecidedAt int64  `json:"decided_at,omitempty"`
	Answer    string `json:"answer,omitempty"`
	Result    string `json:"result,omitempty"`
	Kept      string `json:"kept,omitempty"`
	SendAgain bool   `json:"send_again,omitempty"`
	// Call may contain codes and addresses. Its JSON name excludes it from the audit log, and it is
	// cleared when the request closes.
	Call *keptCall `json:"secret,omitempty"`
}

type keptCall struct {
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
func (e *People) Ask(ctx context.Context, c core.Call) error {
	if err := e.offers.MayEdit(ctx, &c); err != nil {
		return err
	}
	need := core.NeedOf(&c)
	if need == nil {
		return core.Fail(&c, wire.KeyInvalidPayload, "The request does not require approval")
	}
	body := &requestBody{Need: *need, Reason: c.Ask.Reason, Call: &keptCall{Repeat: c.Ask.Again, Key: c.Key}}
	if need.ByJob && (c.Ask.Again.Upload || len(c.Ask.Again.Body) > catalog.RawBytesMax/4) {
		body.SendAgain, body.Call = true, nil
	}
	out, err := e.addRequest(ctx, &c, body)
	if err != nil {
		return err
	}
	waits := core.Fail(&c, wire.KeyReleaseRequested, "")
	waits.ResourceID, waits.ResourceType = out.ID, requestKind.Name
	return waits
}

// AskForFile requests an export of a campaign's unassigned codes.
func (e *People) AskForFile(ctx context.Context, c core.Call, req *wire.FileRequest) (*wire.Request, error) {
	m, err := e.offers.CampaignOfFile(ctx, &c, req.CampaignID, core.RoleUser)
	if err == nil && req.KeepCodes {
		err = offers.MayKeep(&c, m)
	}
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	need := offers.NeedAbout(v, m)
	need.Kind, need.Changes = wire.RequestFile, []wire.RequestChange{{Field: "keep_codes", After: fmt.Append(nil, req.KeepCodes)}}
	singleUse := offers.IsSingleUse(m) && !req.ManyUses
	if singleUse {
		need.Changes = append(need.Changes, wire.RequestChange{Field: "single_use_only", After: fmt.Append(nil, true)})
	}
	if need.Codes = e.offers.CountForFile(v, m, e.offers.FreeSpans(v, m), singleUse); need.Codes == 0 {
		return nil, offers.NoneFree(&c)
	}
	file := &wire.ExportCreate{ExportedObject: "voucher", Amounts: wire.AmountsMajor, FreeCodes: true, KeepCodes: req.KeepCodes, Purpose: req.Reason,
		SingleUse: singleUse, Parameters: wire.ExportParameters{CampaignID: m.ID, Fields: []string{"code"}}}
	return e.addRequest(ctx, &c, &requestBody{Need: *need, Reason: req.Reason, Call: &keptCall{File: file}})
}

func (e *People) addRequest(ctx context.Context, c *core.Call, body *requestBody) (*wire.Request, error) {
	if body.Reason = strings.TrimSpace(body.Reason); !utf8.ValidString(body.Reason) || utf8.RuneCountInString(body.Reason) > reasonCharsMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "reason", fmt.Sprintf("must be a string of at most %d characters", reasonCharsMax))
	}
	if err := e.core.VersionFor(ctx, catalog.Since(&catalog.PutDocument{Kind: requestKind.Kind})); err != nil {
		return nil, core.Replication(c, err)
	}
	body.Status, body.Asker = wire.RequestWaiting, e.core.Actor(c)
	body.Person = personOf(e.core.Catalog.View(), body.Asker)
	key, err := keyOfRequest(body)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := e.tidyRequests(ctx, c.Caller.Project, 1); err != nil {
		return nil, err
	}
	if d, ok := e.core.Catalog.View().DocumentByRef(c.Caller.Project, requestKind.Kind, key); ok {
		return e.renderRequest(c, d), nil
	}
	if err := e.roomForRequest(c, body); err != nil {
		return nil, err
	}
	d, err := e.putRequest(ctx, c, &catalog.Document{Key: key}, body)
	if first, ok := e.core.Catalog.View().DocumentByRef(c.Caller.Project, requestKind.Kind, key); ok && core.IsOvertaken(err) {
		return e.renderRequest(c, first), nil
	}
	if err != nil {
		return nil, err
	}
	out := e.renderRequest(c, d)
	for _, member := range e.deciders(body.Person) {
		e.mailAbout(ctx, c, member, mails.RequestWaits, out.AskedBy.Name, out)
	}
	return out, nil
}

// keyOfRequest hashes the requester and the change, ignoring the reason.
func keyOfRequest(body *requestBody) (string, error) {
	what := []any{body.Asker, &body.Need}
	if body.Call != nil {
		what = append(what, &body.Call.Repeat, body.Call.Key)
	}
	text, err := json.Marshal(what)
	return fmt.Sprintf("%x", sha256.Sum256(text))[:32], err
}

func (e *People) roomForRequest(c *core.Call, body *requestBody) error {
	hers, all := 0, 0
	e.eachRequest(c.Caller.Project, func(_ *catalog.Document, other *requestBody) {
		if all++; other.Status == wire.RequestWaiting && other.Asker == body.Asker {
			hers++
		}
	})
	switch {
	case len(e.deciders(body.Person)) == 0:
		return core.Fail(c, wire.KeyForbidden, "No approver is available: add another owner or admin")
	case hers >= requestsWaitingMax || all >= requestsMax:
		return core.Fail(c, wire.KeyForbidden, "Too many approval requests are pending: resolve or withdraw some")
	}
	return nil
}

// putRequest stores a request if old is current. On conflict the error satisfies core.IsOvertaken.
func (e *People) putRequest(ctx context.Context, c *core.Call, old *catalog.Document, body *requestBody) (*catalog.Document, error) {
	put := &catalog.PutDocument{Document: old.Ordinal, Basis: old.Version}
	if body.Status == wire.RequestWaiting || body.Status == wire.RequestReleased {
		put.Key = old.Key
	} else {
		body.Call = nil
	}
	var err error
	if put.Body, err = json.Marshal(body); err != nil {
		return nil, core.AsWire(c, err)
	}
	// Leave space for the decision.
	if body.Status == wire.RequestWaiting && len(put.Body) > catalog.RawBytesMax-answerBytesMax {
		return nil, core.Fail(c, wire.KeyPayloadTooLarge, "The change is too large for an approval request: split it up")
	}
	return e.core.PutDocument(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, requestKind, put.Body, put)
}

// answerBytesMax fits reasonCharsMax JSON-escaped characters and the other decision fields.
const answerBytesMax = 6*reasonCharsMax + 500

// eachRequest visits the requests of a project, the oldest first.
func (e *People) eachRequest(project uint32, visit func(*catalog.Document, *requestBody)) {
	var all []*catalog.Document
	e.core.Catalog.View().EachDocument(project, requestKind.Kind, func(d *catalog.Document) { all = append(all, d) })
	slices.SortFunc(all, func(a, b *catalog.Document) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	for _, d := range all {
		if body, ok := e.requests.Of(d); ok {
			visit(d, body)
		}
	}
}

// deciders returns the active owners and admins, excluding one member.
func (e *People) deciders(but uint32) (all []*catalog.Document) {
	e.core.Catalog.View().EachDocument(e.offers.Default().Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		if role := e.roleOf(d); d.Ordinal != but && (role == staff.Owner || role == staff.Admin) {
			all = append(all, d)
		}
	})
	return all
}

// Deciders returns the number of approvers.
func (e *People) Deciders() int { return len(e.deciders(0)) }

// roleOf returns 0 for a member who cannot sign in.
func (e *People) roleOf(member *catalog.Document) staff.Role {
	if member == nil {
		return 0
	}
	m := e.renderMember(member)
	role, err := staff.ParseRole(m.Role)
	if err != nil || m.State != wire.StaffActive {
		return 0
	}
	return role
}

// mailAbout notifies a member of a request, if email is available.
func (e *People) mailAbout(ctx context.Context, c *core.Call, to *catalog.Document, template, who string, r *wire.Request) {
	if !e.SendsMail() || e.roleOf(to) == 0 {
		return
	}
	own, page := e.offers.Default(), "/console/requests"
	if c.Caller.Project != own.Caller.Project {
		page = "/console/p/" + offers.ProjectOf(c, e.core.Catalog.View()).ID + "/requests"
	}
	values := map[string]string{"who": who, "about": r.About.Name, "link": e.PublicAddress(page)}
	member := e.renderMember(to)
	if err := e.mailMember(ctx, &own, &member, Mail{Template: template, Values: values}); err != nil {
		e.core.WarnSeldom("mails-request", "failed to queue an approval email", "member", to.ID, "error", err)
	}
}

// Requests lists the approval requests visible to the caller, newest first.
func (e *People) Requests(ctx context.Context, c core.Call) (*wire.Requests, error) {
	if _, err := e.Project(ctx, c); err != nil {
		return nil, err
	}
	out := &wire.Requests{Object: "requests", Data: []wire.Request{}, Deciders: []wire.Actor{}}
	e.eachRequest(c.Caller.Project, func(d *catalog.Document, body *requestBody) {
		if e.seesRequest(&c, body) {
			out.Data = append(out.Data, *e.renderRequest(&c, d))
		}
	})
	slices.Reverse(out.Data)
	for _, member := range e.deciders(personOf(e.core.Catalog.View(), e.core.Actor(&c))) {
		out.Deciders = append(out.Deciders, e.named(&c, member.Ordinal|catalog.ActorStaff))
	}
	return out, nil
}

// Request returns an approval request.
func (e *People) Request(ctx context.Context, c core.Call, id string) (*wire.Request, error) {
	d, _, err := e.findRequest(ctx, &c, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.renderRequest(&c, d), nil
}

// findRequest returns a copy of the body.
func (e *People) findRequest(ctx context.Context, c *core.Call, id, role string) (*catalog.Document, *requestBody, error) {
	d, err := e.core.FindDocument(ctx, c, requestKind, id, role)
	if err != nil {
		return nil, nil, err
	}
	body, ok := e.requests.Of(d)
	if !ok || !e.seesRequest(c, body) {
		return nil, nil, core.Missing(c, requestKind.Name, id)
	}
	own := *body
	return d, &own, nil
}

// seesRequest reports whether the caller is the requester or may read the audit log.
func (e *People) seesRequest(c *core.Call, body *requestBody) bool {
	return e.core.Actor(c) == body.Asker || c.Caller.Role == core.RoleAdmin && c.Caller.May(staff.Audit, staff.Read)
}

// named renders an actor. Non-admin keys do not see other actors' names.
func (e *People) named(c *core.Call, actor uint32) wire.Actor {
	v := e.core.Catalog.View()
	reader := e.offers.Default()
	out := *cmp.Or(e.offers.WhoDid(&reader, v, actor), &wire.Actor{Type: wire.ActorProgram})
	if actor&catalog.ActorStaff != 0 {
		if member, ok := e.staffMembers.Of(v.Document(actor &^ catalog.ActorStaff)); ok {
			out.Name = cmp.Or(member.Name, out.Name)
		}
	}
	if c.Caller.Role != core.RoleAdmin && actor != e.core.Actor(c) {
		out.Name = ""
	}
	return out
}

func (e *People) renderRequest(c *core.Call, d *catalog.Document) *wire.Request {
	out := &wire.Request{ID: d.ID, Object: "request", CreatedAt: wire.Time(d.Created)}
	body, ok := e.requests.Of(d)
	if !ok {
		return out
	}
	out.Status, out.RequestSubject, out.Reason, out.AskedBy = e.statusOf(d, body), body.Need.RequestSubject, body.Reason, e.named(c, body.Asker)
	out.Mine, out.MayDecide = e.core.Actor(c) == body.Asker, out.Status == wire.RequestWaiting && e.mayDecide(c, body) == nil
	out.Answer, out.ResultID, out.SendAgain, out.DecidedAt = answerOf(body, out.Status), body.Result, body.SendAgain, wire.Time(body.DecidedAt)
	if body.Person != 0 && body.Asker&catalog.ActorStaff == 0 {
		out.AskedAs = new(e.named(c, body.Person|catalog.ActorStaff))
	}
	if out.KeptID = body.Kept; body.Decider != 0 {
		by := e.named(c, body.Decider)
		out.DecidedBy = &by
	}
	switch {
	case out.Status == wire.RequestWaiting:
		out.ExpiresAt = wire.Time(d.Created + requestWaits.Milliseconds())
	case out.Status == wire.RequestReleased, out.Status == wire.RequestDone && out.Kind == wire.RequestFile:
		out.ExpiresAt = wire.Time(body.DecidedAt + releaseLasts.Milliseconds())
	}
	return out
}

// statusOf returns the effective status, accounting for expiry and later changes.
func (e *People) statusOf(d *catalog.Document, body *requestBody) string {
	v := e.core.Catalog.View()
	now, m := e.core.DayOf(v), v.Campaign(body.Need.Campaign)
	switch {
	case body.Status == wire.RequestWaiting && now >= d.Created+requestWaits.Milliseconds(),
		body.Status == wire.RequestReleased && now >= body.DecidedAt+releaseLasts.Milliseconds():
		return wire.RequestExpired
	case body.Status == wire.RequestWaiting && m != nil && (m.Deleted != 0 || body.Need.Kind != wire.RequestFile && offers.VersionOf(v, m) != body.Need.Version):
		return wire.RequestStale
	case body.Status == wire.RequestWaiting && body.Asker&catalog.ActorStaff != 0 && e.roleOf(v.Document(body.Person)) == 0:
		return wire.RequestFailed
	}
	return body.Status
}

const askerIsGone = "The requester no longer has access"

func answerOf(body *requestBody, status string) string {
	if body.Status == wire.RequestWaiting && status == wire.RequestFailed {
		return askerIsGone
	}
	return body.Answer
}

// RequestedFile returns the ID of an approved export, to its requester only.
func (e *People) RequestedFile(ctx context.Context, c core.Call, id string) (export string, err error) {
	_, body, err := e.findRequest(ctx, &c, id, core.RoleViewer)
	switch {
	case err != nil:
		return "", err
	case e.core.Actor(&c) != body.Asker:
		return "", core.Fail(&c, wire.KeyForbidden, "Only the requester can download the file")
	case body.Need.Kind != wire.RequestFile || body.Status != wire.RequestDone:
		return "", core.Fail(&c, wire.KeyNotFound, "No file was provided for this request")
	case e.core.DayOf(e.core.Catalog.View()) >= body.DecidedAt+releaseLasts.Milliseconds():
		return "", core.Fail(&c, wire.KeyNotFound, "The file expired after a day: an owner or admin can export it again")
	}
	return body.Result, nil
}
