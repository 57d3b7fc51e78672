package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers lists the packages from the lowest layer to the highest, as docs/concepts/architecture.md
// shows them. A package may import lower layers, and nothing of its own.
var layers = [][]string{
	{"internal/clock", "internal/timespan", "internal/units", "internal/idfilter", "internal/loglimit", "internal/tracing", "internal/invariant", "internal/uring", "internal/workerpool", "internal/serial", "internal/prefetch", "internal/dryrun", "internal/slab", "internal/machine", "internal/binread", "internal/btree", "internal/importer/spelling", "internal/messages", "internal/csvout", "internal/campaignfield", "internal/importer/vocabulary", "internal/crc32c", "internal/codeimage", "internal/certfiles", "monitoring", "docs"},
	{"internal/importer/dialect", "internal/columnname", "internal/datetext", "internal/productkeys", "internal/arena", "internal/cpugate", "internal/durable", "internal/guardfs", "internal/diskspace", "internal/apidocs"},
	{"internal/blobstore", "internal/checkpoint", "internal/pace"},
	{"coupon"},
	{"shard/internal/codec", "internal/metermap", "internal/retired", "internal/owed", "engine/internal/settlement", "internal/ordersize", "internal/importer/csvrows", "internal/importer/extsort"},
	{"shard/internal/record", "wire", "internal/indexset", "internal/importer/spreadsheet"},
	{"internal/importer/codefile"},
	{"shard/internal/tables", "internal/importer/headers", "internal/importer/planfile", "internal/eventtypes"},
	{"shard", "catalog", "promo", "bloom", "staff", "internal/importer/orders", "internal/importer/products"},
	{"internal/importer/mapping"},
	{"raftstore", "history", "internal/queries", "internal/auth"},
	{"views", "internal/retiredindex", "jobs", "refusals", "backups", "mails", "webhooks", "sinks"},
	{"languages", "engine/internal/feature", "internal/opsapi"},
	{"engine/internal/core", "engine/internal/selection", "engine/internal/postings", "engine/internal/viewcache", "engine/internal/listindex", "engine/internal/offerterms", "web"},
	{"engine/internal/node", "engine/internal/productindex", "engine/internal/codepool"},
	{"engine/internal/orderlines"},
	{"engine/internal/ledger", "engine/internal/saleterms"},
	{"engine/internal/pricing"},
	{"engine/internal/domain"},
	{"engine/internal/render", "engine/internal/offerindex", "engine/internal/follower"},
	{"engine/internal/lists"},
	{"engine/internal/customers"},
	{"engine/internal/orderstate"},
	{"engine/internal/declines"},
	{"engine/internal/redemption"},
	{"engine/internal/orderchange"},
	{"engine/internal/orders", "engine/internal/qualification"},
	{"engine/internal/vouchers"},
	{"engine/internal/campaigns"},
	{"engine/internal/reports", "engine/internal/migrate"},
	{"engine/internal/bootstrap"},
	{"engine/internal/publications", "engine/internal/plans"},
	{"engine/internal/loyalty", "engine/internal/backtest", "engine/internal/bulk", "engine/internal/access", "engine/internal/events", "engine/internal/automation"},
	{"engine"},
	{"httpapi", "client", "internal/shopload"},
	{"internal/retailer"},
	{"bench", "internal/otlp", "internal/demo"},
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
	"raftstore": {"shard", "catalog", "promo", "bloom", "staff"},
}

func layerOf(pkg string) (int, bool) {
	for i, names := range layers {
		if slices.Contains(names, pkg) {
			return i, true
		}
	}
	return users, slices.Contains([]string{"internal/dev", "internal/lint", "test", "examples", baseTest}, pkg)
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
				"package %s has no layer: enter it in internal/lint/layers_test.go and in docs/concepts/architecture.md, "+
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
