package httpapi

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// The engine determines which changes need approval. The request is stored and, once approved,
// replayed through the normal pipeline with the requester's permissions.

func approvalRoutes(e *engine.Services) []route {
	return []route{
		{method: get, path: "/v1/requests", name: "requests.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listRequests},
		{method: post, path: "/v1/requests", name: "requests.file", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.AskForFile)},
		{method: get, path: "/v1/requests/{requestId}", name: "requests.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Access.Request)},
		{method: del, path: "/v1/requests/{requestId}", name: "requests.withdraw", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.WithdrawRequest)},
		{method: post, path: "/v1/requests/{requestId}/release", name: "requests.release", access: accessAdmin, area: staff.Project, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: byID(e.Access.ReleaseRequest)},
		{method: post, path: "/v1/requests/{requestId}/decline", name: "requests.decline", access: accessAdmin, area: staff.Project, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Access.DeclineRequest)},
		{method: get, path: "/v1/requests/{requestId}/file", name: "requests.download", access: accessRead, area: staff.Offers, data: dataFile, priority: priorityNormal, body: bodyNone, handle: downloadRequested},
		{method: get, path: "/v1/campaigns/{campaignId}/kept-codes", name: "campaigns.kept_codes", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: byID(e.Vouchers.KeptCodes)},
		{method: del, path: "/v1/campaigns/{campaignId}/kept-codes/{fileId}", name: "campaigns.free_codes", access: accessChange, area: staff.Exports, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: releaseReservedCodes},
	}
}

// handleWithApproval calls the handler. If approval is required and the caller opted in, it files an
// approval request.
func (x *exchange) handleWithApproval() error {
	if x.route.approval != approvalQueued || len(x.http.Request.Header.Peek(wire.HeaderAsk)) == 0 {
		return x.route.handle(x)
	}
	reason, err := url.PathUnescape(string(x.http.Request.Header.Peek(wire.HeaderAsk)))
	if err != nil {
		return rejectField(wire.KeyInvalidPayload, wire.HeaderAsk, wire.HeaderAsk+" is not percent-encoded properly")
	}
	again := engine.Repeat{Route: x.route.method + " " + x.route.path, Params: map[string]string{}, Query: string(x.http.URI().QueryString()),
		Body: string(x.body), Upload: x.route.body.upload()}
	x.http.VisitUserValues(func(name []byte, value any) {
		if text, ok := value.(string); ok && strings.Contains(x.route.path, "{"+string(name)+"}") {
			again.Params[string(name)] = text
		}
	})
	x.call.Ask = &engine.Ask{Reason: reason, Again: again}
	if err = x.route.handle(x); err == nil {
		return nil
	}
	if wireErr, _ := toWireError(err); wireErr.Key != wire.KeyReleaseRequired {
		return err
	}

	// An upload may have taken long, so this step has its own timeout and barrier.
	x.setContext(x.server.contexts.at(time.Now()))

	return x.afterBarrier(func(x *exchange) error { return x.server.engine.Access.Ask(x.ctx, x.call) })
}

// Repeat replays an approved request for the engine.
func (s *Server) Repeat(ctx context.Context, c engine.Call, again *engine.Repeat) (id string, err error) {
	line := s.replayRoutes[again.Route]
	if line == nil {
		return "", reject(wire.KeyNotSupported, "This version does not support "+again.Route)
	}
	http := s.syntheticRequest(line, []byte(again.Body))
	http.URI().SetQueryString(again.Query)
	for name, value := range again.Params {
		http.SetUserValue(name, value)
	}
	if err := s.runAs(ctx, c, line, http); err != nil || http.Response.StatusCode() == fasthttp.StatusNoContent {
		return "", err
	}
	var response struct {
		ID  string `json:"id"`
		Job string `json:"async_action_id"`
	}
	if json.Unmarshal(http.Response.Body(), &response) != nil {
		return "", nil // succeeded without returning an ID
	}
	return cmp.Or(response.ID, response.Job), nil
}

// listRequests handles GET /v1/requests.
func listRequests(x *exchange) error {
	if q := x.query(); q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Access.Requests(x.ctx, x.call))
}

// downloadRequested handles GET /v1/requests/{requestId}/file.
func downloadRequested(x *exchange) error {
	id, err := x.idParam()
	if err == nil {
		id, err = x.server.engine.Access.RequestedFile(x.ctx, x.call, id)
	}
	if err != nil {
		return err
	}
	return downloadExport(x, id)
}

// releaseReservedCodes handles DELETE /v1/campaigns/{campaignId}/kept-codes/{fileId}.
func releaseReservedCodes(x *exchange) error {
	file, err := x.pathParam("fileId")
	if err != nil {
		return err
	}
	return deleteOne(x, func(ctx context.Context, c engine.Call, campaign string) error {
		return x.server.engine.Vouchers.FreeKeptCodes(ctx, c, campaign, file)
	})
}
