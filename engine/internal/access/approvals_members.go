package access

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A request that lists a collection's products stores its core.MemberEdit in pages, as a
// plan does, and its call without a body. The pages are written and deleted with the request.

const partMembers catalog.PlanPart = "members"

// createRequest stores a new request under its key.
func (p *Service) createRequest(ctx context.Context, c *core.Call, key string, r *approvalRequest) (*catalog.Document, error) {
	pages, err := moveMembersToPages(c, r)
	if err != nil {
		return nil, err
	}

	r.dropUnstorableTerms()

	if pages == nil {
		return p.putRequest(ctx, c, &catalog.Document{Key: key}, r)
	}

	body, err := encodeRequest(c, r)
	if err != nil {
		return nil, err
	}

	put := &catalog.PutDocuments{Project: c.Caller.Project, Itemized: true}
	put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: requestKind.Kind, Key: key, Body: body})

	for _, page := range pages {
		page.Within = 1
		put.Documents = append(put.Documents, page)
	}

	own := core.Call{Caller: c.Caller, RequestID: c.RequestID}
	reply, err := p.core.ChangeCatalog(ctx, &own, requestKind.Op, json.RawMessage(body), put)

	return p.core.DocumentOf(ctx, &own, requestKind, key, &reply, err)
}

// moveMembersToPages returns the pages that replace the body of the request's call, if any.
func moveMembersToPages(c *core.Call, r *approvalRequest) ([]catalog.DocumentEntry, error) {
	if r.Need.Members == nil {
		return nil, nil
	}

	call := *r.Call
	call.Body = ""
	r.Call = &call

	pages, err := catalog.PlanPages(partMembers, r.Need.Members)

	return pages, domain.WireError(c, err)
}

// storedMemberEdit returns nil for a request without pages.
func storedMemberEdit(v catalog.View, request *catalog.Document) (*core.MemberEdit, error) {
	if len(v.DocumentsOfParent(request.Ordinal)) == 0 {
		return nil, nil
	}

	edit := new(core.MemberEdit)

	return edit, v.ReadPlan(request, partMembers, edit)
}

// withWholeCall returns a request whose call can be replayed.
func (p *Service) withWholeCall(c *core.Call, d *catalog.Document, r *approvalRequest) (*approvalRequest, error) {
	v := p.core.Catalog.View()

	edit, err := storedMemberEdit(v, d)
	if edit == nil || err != nil {
		return r, domain.WireError(c, err)
	}

	body, isValid := p.campaigns.BodyOfMemberEdit(v, edit)
	if !isValid {
		return nil, core.Fail(c, wire.KeyOutdatedCopy, "The resource has changed since approval was requested")
	}

	// The requester's idempotency key would conflict with a retry of the original body.
	whole, call := *r, *r.Call
	call.Body, call.Key = body, ""
	whole.Call = &call

	return &whole, nil
}

// productsOf returns nil unless the request changes a collection's products. Without pages, they are
// known only while it waits.
func (p *Service) productsOf(d *catalog.Document, r *approvalRequest, status string) (*wire.RequestProducts, error) {
	v := p.core.Catalog.View()

	edit, err := storedMemberEdit(v, d)
	if edit == nil && status == wire.RequestWaiting && r.Call != nil {
		edit = p.campaigns.MemberEditOfCall(v, d.Project, &r.Call.Repeat)
	}

	if edit == nil || err != nil {
		return nil, err
	}

	return campaigns.RenderMemberEdit(v, edit), nil
}
