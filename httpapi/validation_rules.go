package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// listRules handles GET /v1/validation-rules.
func listRules(x *exchange) error {
	q := x.query()
	page := q.page("updated_at", "name").Between(q.instant("start_date"), q.instant("end_date"))
	return handleQuery(x, q, page, x.server.engine.Campaigns.ValidationRules)
}

// listAssignments handles GET /v1/validation-rules/{ruleId}/assignments.
func listAssignments(x *exchange) error {
	q := x.query()
	page := q.page()
	return handleNestedQuery(x, q, page, x.server.engine.Campaigns.ValidationRuleAssignments)
}

// listAllAssignments handles GET /v1/validation-rules-assignments.
func listAllAssignments(x *exchange) error {
	q := x.query()
	query := queries.AssignmentQuery{Rule: q.text("rule"), Related: q.text("related_object_id"), Page: q.page()}
	return handleQuery(x, q, query, x.server.engine.Campaigns.RuleAssignments)
}

// testRule handles POST /v1/validation-rules/{ruleId}/test.
func testRule(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	req, err := decode[wire.ValidationRuleTest, noResponse](x)
	if err != nil {
		return err
	}
	if (len(req.Rules) > 0 || req.Last.Or(0) > 0) && !x.call.Caller.May(staff.Offers, staff.Read) {
		// anything else could probe customer data
		return reject(wire.KeyForbidden, x.callerLabel()+" can only test saved rules, on orders sent in the request")
	}
	return x.respond(x.server.engine.Reports.TestValidationRule(x.ctx, x.call, id, req))
}

// validateRule handles the legacy POST /v1/validation-rules/{ruleId}/validation.
func validateRule(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sample, err := decode[wire.RuleSample, noResponse](x)
	if err != nil {
		return err
	}
	tested, err := x.server.engine.Reports.TestValidationRule(x.ctx, x.call, id, &wire.ValidationRuleTest{Samples: []wire.RuleSample{*sample}})
	if err != nil {
		return err
	}
	out := &wire.RuleValidation{RuleID: id, ApplicableTo: wire.DiscountTargets{Data: []wire.DiscountTarget{}, DataRef: wire.ListData, Object: "list"}}
	for _, result := range tested.Data {
		out.Valid, out.Key, out.Details = result.Valid, result.Key, result.Details
	}
	return x.json(out)
}
