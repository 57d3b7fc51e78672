package shopsim

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/docs"
	"github.com/scrip-engine/scrip/wire"
)

// generatedRequests returns the requests of many seeds, one per line.
func generatedRequests() string {
	var lines []string
	for seed := range uint64(60) {
		w := Generate(seed, 40).WithReversalsByOrder()
		for _, op := range slices.Concat(w.Setup, w.Traffic) {
			lines = append(lines, op.String())
		}
	}

	return strings.Join(lines, "\n")
}

func TestGeneratorHasEveryDiscountTypeAndEffect(t *testing.T) {
	t.Parallel()
	requests := generatedRequests()

	for _, name := range []string{"Type", "Effect"} {
		field, _ := reflect.TypeFor[wire.Discount]().FieldByName(name)

		for value := range strings.SplitSeq(field.Tag.Get("enum"), ",") {
			if want := fmt.Sprintf("%q:%q", strings.ToLower(name), value); !strings.Contains(requests, want) {
				t.Errorf("no discount has %s: add it to discounts.go", want)
			}
		}
	}
}

func TestGeneratorHasEveryLimitMeasure(t *testing.T) {
	t.Parallel()
	requests := generatedRequests()

	for field := range reflect.TypeFor[wire.CampaignLimit]().Fields() {
		if field.Type.Kind() == reflect.String {
			continue // selects a counter
		}

		measure, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !regexp.MustCompile(`"limits":\[[^]]*"` + measure + `":`).MatchString(requests) {
			t.Errorf("no limit measures %s: add it to features.go", measure)
		}
	}
}

func TestGeneratorHasEveryOrderOperation(t *testing.T) {
	t.Parallel()
	requests := generatedRequests()

	operations := orderOperations(t)
	if !slices.Contains(operations, "POST /v1/redemptions") {
		t.Fatalf("order operations = %q, want redemptions among them", operations)
	}

	outsideLifecycle := []string{
		"POST /v1/orders/export",
		"POST /v1/orders/import",
		"POST /v1/orders/{orderId}/gift-cards/{cardNumber}/send",
	}
	parameter := regexp.MustCompile(`\{\w+\}`)

	for _, operation := range operations {
		pattern := regexp.MustCompile(parameter.ReplaceAllString(operation, `[^/\s]+`) + `\s`)
		if !slices.Contains(outsideLifecycle, operation) && !pattern.MatchString(requests) {
			t.Errorf("no order uses %s: add it to checkout.go or aftersale.go", operation)
		}
	}
}

// orderOperations returns the API's operations on orders, other than reads.
func orderOperations(t *testing.T) []string {
	t.Helper()

	var api struct{ Paths map[string]map[string]any }
	if err := yaml.Unmarshal([]byte(docs.OpenAPI()), &api); err != nil {
		t.Fatal(err)
	}

	concernsOrders := regexp.MustCompile(`^(POST|PUT|PATCH|DELETE) /v1/(orders|redemptions|validations|sessions)\b`)

	var operations []string
	for path, methods := range api.Paths {
		for method := range methods {
			if operation := strings.ToUpper(method) + " " + path; concernsOrders.MatchString(operation) {
				operations = append(operations, operation)
			}
		}
	}

	return operations
}

func TestSeedFixesTheWorkload(t *testing.T) {
	t.Parallel()
	first := Generate(1, 300)

	if !reflect.DeepEqual(first, Generate(1, 300)) {
		t.Error("one seed gave two workloads")
	}
	if reflect.DeepEqual(first, Generate(2, 300)) {
		t.Error("two seeds gave one workload")
	}
}
