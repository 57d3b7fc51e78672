package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers lists the packages from the lowest layer to the highest. A package may import lower
// layers, and nothing of its own.
var layers = [][]string{
	{"internal/sys/clock", "internal/catalog/timespan", "internal/discount/units", "internal/sys/idfilter", "internal/sys/loglimit", "internal/sys/tracing", "internal/sys/invariant", "httpapi/internal/uring", "internal/sys/workerpool", "internal/sys/serial", "internal/sys/prefetch", "internal/api/dryrun", "internal/sys/slab", "internal/sys/machine", "internal/encoding/binread", "internal/catalog/btree", "internal/text/spelling", "internal/i18n/messages", "internal/encoding/csvout", "internal/catalog/campaignfield", "internal/importer/vocabulary", "internal/encoding/crc32c", "internal/encoding/codeimage", "internal/sys/certfiles", "packaging/monitoring", "docs"},
	{"internal/importer/dialect", "internal/text/columnname", "internal/text/datetext", "internal/text/productkeys", "internal/sys/arena", "internal/sys/cpugate", "internal/storage/durable", "internal/storage/guardfs", "internal/storage/diskspace", "httpapi/internal/apidocs"},
	{"internal/storage/blobstore", "internal/storage/checkpoint", "internal/storage/pace"},
	{"internal/coupon", "internal/money"},
	{"internal/journal/codec", "internal/sys/metermap", "internal/journal/retired", "internal/discount/owed", "engine/internal/orders/settlement", "internal/coupon/ordersize", "internal/importer/csvrows", "internal/importer/extsort"},
	{"internal/journal", "wire", "internal/sys/indexset", "internal/importer/spreadsheet"},
	{"internal/importer/codefile"},
	{"shard/tables", "internal/importer/fieldnames", "internal/importer/planfile", "internal/delivery/eventtypes"},
	{"shard", "internal/catalog", "internal/discount", "internal/sys/bloom", "internal/auth/staff", "internal/importer/orders", "internal/importer/products"},
	{"internal/importer/mapping"},
	{"raftstore", "internal/storage/archive", "internal/api/queries", "internal/auth"},
	{"internal/storage/views", "internal/storage/retiredindex", "internal/jobs", "internal/storage/declinelog", "internal/storage/backups", "internal/delivery/mails", "internal/delivery/webhooks", "internal/delivery/queues"},
	{"internal/i18n/languages", "engine/internal/core/feature", "internal/api/opsapi"},
	{"engine/internal/core", "engine/internal/pricing/selection", "engine/internal/pricing/invertedindex", "engine/internal/pricing/viewcache", "engine/internal/lists/listindex", "engine/internal/pricing/offerterms", "web"},
	{"engine/internal/node", "engine/internal/pricing/productindex", "engine/internal/vouchers/codepool"},
	{"engine/internal/pricing/orderlines"},
	{"engine/internal/orders/ledger", "engine/internal/pricing/saleterms"},
	{"engine/internal/pricing"},
	{"engine/internal/domain"},
	{"engine/internal/render", "engine/internal/pricing/offerindex", "engine/internal/events/follower"},
	{"engine/internal/lists"},
	{"engine/internal/customers"},
	{"engine/internal/orders/orderstate"},
	{"engine/internal/checkout/declines", "engine/internal/checkout/quotetoken"},
	{"engine/internal/checkout/redemption"},
	{"engine/internal/orders/orderchange"},
	{"engine/internal/orders", "engine/internal/checkout/qualification"},
	{"engine/internal/vouchers"},
	{"engine/internal/campaigns"},
	{"engine/internal/reports", "engine/internal/migrate"},
	{"engine/internal/bootstrap"},
	{"engine/internal/vouchers/publications", "engine/internal/campaigns/plans"},
	{"engine/internal/loyalty", "engine/internal/reports/backtest", "engine/internal/bulk", "engine/internal/access", "engine/internal/events", "engine/internal/events/automation"},
	{"engine"},
	{"httpapi", "client", "internal/workload/shopload"},
	{"internal/workload/retailer", "internal/workload/rehearsal"},
	{"bench", "internal/server/otlp", "internal/server/demo"},
	{"internal/server"},
	{"internal/cli"},
	{"cmd"},
}

// users are packages that no product imports: tests, examples, and what stands in internal/dev
// for developers: generators, checks, and what tests set up.
const users = 100

// baseTest opens what the parts of the engine stand on, for their tests.
const baseTest = "engine/internal/bootstrap/bootstraptest"

// separated are packages that could import each other by their layers and must not:
// replication is tested without the state machines, and they without replication.
// engine connects them.
var separated = map[string][]string{
	"raftstore": {"shard", "internal/catalog", "internal/discount", "internal/sys/bloom", "internal/auth/staff"},
}

func layerOf(pkg string) (int, bool) {
	for i, names := range layers {
		if slices.Contains(names, pkg) {
			return i, true
		}
	}
	return users, slices.Contains([]string{"internal/dev", "test", "examples", baseTest}, pkg)
}

// Without this a state machine ends up importing the server, one convenient line at a
// time, and can no longer be tested alone.
func TestLayers(t *testing.T) {
	tr := repository(t)
	report(t, checkLayers(tr))
	for _, name := range slices.Concat(layers...) {
		if !slices.ContainsFunc(tr.files, func(f *goFile) bool { return f.pkg() == name }) {
			t.Errorf("layers names %s, which is no package", name)
		}
	}
}

func checkLayers(tr *tree) (found []finding) {
	unknown := map[string]bool{}
	for _, f := range tr.files {
		pkg := f.pkg()
		if _, ok := layerOf(pkg); !ok && !unknown[pkg] {
			unknown[pkg] = true
			found = append(found, finding{f.path, fmt.Sprintf(
				"package %s has no layer: enter it in internal/dev/lint/layers_test.go and in docs/concepts/architecture.md, "+
					"or move it to internal/dev if the product does not use it", pkg)})
		}
		for _, spec := range f.ast.Imports {
			target, ok := strings.CutPrefix(importPath(spec), tr.module+"/")
			if !ok || unknown[pkg] {
				continue
			}
			if text := judgeImport(f, packageOf(path.Clean(target))); text != "" {
				found = append(found, finding{tr.at(spec.Pos()), text})
			}
		}
	}
	return found
}

// judgeImport returns what is wrong with f importing a package, or "".
func judgeImport(f *goFile, target string) string {
	pkg := f.pkg()
	own, _ := layerOf(pkg)
	other, known := layerOf(target)
	switch {
	case pkg == target:
		return ""
	case !known:
		return fmt.Sprintf("imports %s, which has no layer", target)
	case slices.Contains(separated[pkg], target):
		return fmt.Sprintf("%s must not know %s: declare the interface that you need in %s and let engine connect them",
			pkg, target, pkg)
	case other == users && !f.test && own != users:
		return fmt.Sprintf("%s is only for tests: move what the product needs to a package with a layer", target)
	case other == users, other < own:
		return ""
	case f.dir() == "engine/test" && target == "httpapi":
		return "" // tests of whole nodes, which nothing imports
	case other == own && f.external:
		return "" // a test that uses both as a program would
	case other == own:
		return fmt.Sprintf("%s and %s are in one layer: move what both need to a lower one, "+
			"or let a higher one connect them through an interface", pkg, target)
	}
	return fmt.Sprintf("%s imports %s, which is in a higher layer: declare the interface that you need in %s "+
		"and let the higher layer pass its implementation down", pkg, target, pkg)
}
