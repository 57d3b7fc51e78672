package shopsim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
)

var (
	orderKinds = []Kind{
		kindValidate, kindReserve, kindRelease, kindRecord, kindRedeem, kindRedeemMore, kindBatch, kindCapture,
		kindPay, kindChange, kindReturn, kindRollBack, kindRollBackCode, kindCancel, kindRetry, kindResend,
	}
	staffKinds     = []Kind{kindEdit, kindTopUp, kindErase}
	catalogKinds   = []Kind{kindStartOffer, kindWithdraw, kindEditTier, kindEditRule, kindEditProduct, kindBulkEdit, kindPlan, kindEditCollection}
	interludeKinds = []Kind{kindEditProfile, kindEcho, kindReopen}
	scenarioKinds  = []Kind{kindProvisional, kindCardHold, kindCopiedLines, kindUnusableCard, kindSpentCard, kindPayout, kindQuoteToken, kindMailing, kindGrocersCart, kindCounter, kindPortalReward}
)

// pair holds two names of features, operation kinds or faults, in sorted order.
type pair [2]string

func pairOf(a, b string) pair { return pair{min(a, b), max(a, b)} }

// Coverage counts successful operations per pair of features, operation kinds and faults. It is safe
// for concurrent use.
type Coverage struct {
	mu        sync.Mutex
	sent      map[Kind]int
	succeeded map[Kind]int
	injected  map[string]int
	pairs     map[pair]int // has an entry for every pair that should occur
}

// NewCoverage returns empty counts for a driver that injects the given faults.
func NewCoverage(faults []string) *Coverage {
	c := &Coverage{sent: map[Kind]int{}, succeeded: map[Kind]int{}, injected: map[string]int{}, pairs: map[pair]int{}}
	features := names(allFeatures())

	c.expect(features, slices.Concat(features, names(orderKinds), faults))
	c.expect(faults, names(slices.Concat(orderKinds, staffKinds, catalogKinds, interludeKinds, scenarioKinds)))

	return c
}

func (c *Coverage) expect(left, right []string) {
	for _, a := range left {
		for _, b := range right {
			if a != b {
				c.pairs[pairOf(a, b)] = 0
			}
		}
	}
}

// CountFault records one injection of a fault.
func (c *Coverage) CountFault(fault string) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.injected[fault]++
}

// Count records an operation that received its response under the given faults.
func (c *Coverage) Count(op Operation, r Response, faults []string) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.sent[op.Kind]++
	if !r.Succeeded() {
		return
	}
	c.succeeded[op.Kind]++

	involved := slices.Concat(names(op.Features), faults, []string{string(op.Kind)})
	for i, a := range involved {
		for _, b := range involved[:i] {
			if _, expected := c.pairs[pairOf(a, b)]; expected {
				c.pairs[pairOf(a, b)]++
			}
		}
	}
}

// String reports the operations, the faults and the pairs that never occurred.
func (c *Coverage) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()

	lines := []string{fmt.Sprintf("%d operations, %d successful", sum(c.sent), sum(c.succeeded))}
	for _, kind := range slices.Sorted(maps.Keys(c.sent)) {
		lines = append(lines, fmt.Sprintf("  %-20s %6d %6d", kind, c.sent[kind], c.succeeded[kind]))
	}

	lines = append(lines, fmt.Sprintf("%d faults", sum(c.injected)))
	for _, fault := range slices.Sorted(maps.Keys(c.injected)) {
		lines = append(lines, fmt.Sprintf("  %-20s %6d", fault, c.injected[fault]))
	}

	return strings.Join(append(lines, c.uncovered()...), "\n")
}

// uncovered lists the pairs without a successful operation, grouped by their first name.
func (c *Coverage) uncovered() []string {
	partners := map[string][]string{}
	total := 0

	for p, count := range c.pairs {
		if count == 0 {
			partners[p[0]] = append(partners[p[0]], p[1])
			total++
		}
	}

	lines := []string{fmt.Sprintf("%d of %d pairs never occurred", total, len(c.pairs))}
	for _, name := range slices.Sorted(maps.Keys(partners)) {
		slices.Sort(partners[name])
		lines = append(lines, fmt.Sprintf("  %s with: %s", name, strings.Join(partners[name], ", ")))
	}

	return lines
}

func names[T ~string](values []T) []string {
	var all []string
	for _, value := range values {
		all = append(all, string(value))
	}

	return all
}

func sum[K comparable](counts map[K]int) int {
	total := 0
	for _, count := range counts {
		total += count
	}

	return total
}
