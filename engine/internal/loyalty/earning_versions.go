package loyalty

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A record earns by the programs and rules of its catalog index, however late or often it is settled.

// earningRule is an earning rule and its program as of a record.
type earningRule struct {
	*domain.EarningContent
	document *catalog.Document
	program  *catalog.Campaign
	index    uint64 // the record's catalog index
}

// isExact reports whether the rule is the record's own version. Otherwise that one was not retained, as
// before format 8, and a later one takes its place.
func (r *earningRule) isExact() bool { return r.document.Version <= r.index }

// awaitCatalog waits until this node has the catalog that another node evaluated a record on.
func (ly *Loyalty) awaitCatalog(ctx context.Context, rec *journal.Record) error {
	if rec.CatalogIndex <= ly.core.Catalog.View().Index() {
		return nil
	}

	_, err := ly.core.CatLog.ReadIndex(ctx)

	return err
}

// rulesAt returns the rules that were in force at rec for a custom event, or for orders if event is "".
func (ly *Loyalty) rulesAt(rec *journal.Record, event string) ([]*earningRule, error) {
	rules, err := ly.versionsAt(rec)

	return slices.DeleteFunc(rules, func(r *earningRule) bool { return r.Event != event || !ly.isInForce(r, rec.Stamp) }), err
}

// ruleAt returns a rule as of rec, in force or not, or nil if it did not exist.
func (ly *Loyalty) ruleAt(ordinal uint32, rec *journal.Record) (*earningRule, error) {
	rules, err := ly.versionsAt(rec)

	for _, r := range rules {
		if r.document.Ordinal == ordinal {
			return r, nil
		}
	}

	return nil, err
}

// versionsAt returns the project's rules as of rec. It omits unreadable ones and those of deleted programs,
// whose cards are gone.
func (ly *Loyalty) versionsAt(rec *journal.Record) (rules []*earningRule, err error) {
	v := ly.core.Catalog.View()

	documents, err := v.ProgramDocumentsAt(rec.Project, catalog.DocumentEarningRule, rec.CatalogIndex)
	if err != nil {
		return nil, err
	}

	for _, d := range documents {
		program, err := domain.ProgramAt(v, d.Campaign, rec.CatalogIndex)
		if err != nil {
			return nil, err
		}

		if content, isReadable := domain.DecodeVersion(v, &ly.domain.Earnings, d); isReadable && program != nil {
			rules = append(rules, &earningRule{content, d, program, rec.CatalogIndex})
		}
	}

	return rules, nil
}

// isInForce reports whether a rule and its program are enabled, and their dates and schedule include at.
func (ly *Loyalty) isInForce(r *earningRule, at int64) bool {
	program := r.program
	isRunning := program.Active && !program.Draft && isWithin(at, program.Start, program.End)
	isEnabled := !r.Off && r.document.Created <= at && isWithin(at, r.Start, r.End)

	return isRunning && isEnabled && ly.isEarningTime(r, at)
}

// isWithin reports whether at is in [start, end). An end of 0 is unbounded.
func isWithin(at, start, end int64) bool { return at >= start && (end == 0 || at < end) }

// isEarningTime reports whether a rule's schedule includes at. An unreadable schedule never does.
func (ly *Loyalty) isEarningTime(r *earningRule, at int64) bool {
	schedule, err := domain.ReadSchedule(r.Schedule)
	if schedule == nil || err != nil {
		return err == nil
	}

	zone := ly.domain.ZoneOf(ly.core.Catalog.View().Project(r.program.Project), r.program)
	open, _ := schedule.At(at, cmp.Or(r.Start, r.document.Created), zone)

	return open
}

// meetsCondition evaluates the validation rule that r refers to. One that is missing or unreadable fails.
func (ly *Loyalty) meetsCondition(ctx context.Context, c *core.Call, r *earningRule, sample *reports.RuleSample) (bool, error) {
	v := ly.core.Catalog.View()
	condition := v.ValidationRuleAt(r.program.Project, r.Rule, r.index)

	compiled, ok := ly.compileCondition(v, condition)
	if !ok {
		ly.redemption.Metrics.RulesUnanswered.Inc()
		return false, nil
	}

	result, err := ly.reports.TryRule(ctx, *c, condition, compiled, sample)

	return err == nil && result.Valid, err
}

// compileCondition keeps superseded versions out of the cache that checkouts use.
func (ly *Loyalty) compileCondition(v catalog.View, rule *catalog.ValidationRule) (*discount.Rules, bool) {
	if rule == nil || v.ValidationRule(rule.Ordinal) == rule {
		return ly.redemption.Rules.Of(rule)
	}

	var definition offerterms.RuleDefinition
	if json.Unmarshal(rule.Definition, &definition) != nil {
		return nil, false
	}

	compiled, err := definition.Compile()

	return compiled, err == nil
}
