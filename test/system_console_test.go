//go:build system

package test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/xlsxtest"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// Without them a page is empty, asks another host, or cannot be used by keyboard, on a phone or by who sees little, and
// nobody notices before a customer does. Each file of web/test is a test of its own, so that one which fails is named.

func TestSystemConsoleAPIDocs(t *testing.T)     { usePages(t, "apidocs.mjs") }
func TestSystemConsoleBacktests(t *testing.T)   { usePages(t, "backtests.mjs") }
func TestSystemConsoleStores(t *testing.T)      { usePages(t, "branches.mjs") }
func TestSystemConsoleCart(t *testing.T)        { usePages(t, "cart.mjs") }
func TestSystemConsoleClosing(t *testing.T)     { usePages(t, "closing.mjs") }
func TestSystemConsoleBasics(t *testing.T)      { usePages(t, "console.mjs") }
func TestSystemConsoleDemo(t *testing.T)        { usePages(t, "demo.mjs") }
func TestSystemConsoleAutomations(t *testing.T) { usePages(t, "due.mjs") }
func TestSystemConsoleFirstHour(t *testing.T)   { usePages(t, "first-hour.mjs") }
func TestSystemConsoleCatalog(t *testing.T)     { usePages(t, "catalog.mjs") }
func TestSystemConsoleGoods(t *testing.T)       { usePages(t, "goods.mjs") }
func TestSystemConsoleJobs(t *testing.T)        { usePages(t, "jobs.mjs") }
func TestSystemConsoleKeyboard(t *testing.T)    { usePages(t, "keyboard.mjs") }
func TestSystemConsoleLanguages(t *testing.T)   { usePages(t, "languages.mjs") }
func TestSystemConsoleLive(t *testing.T)        { usePages(t, "live.mjs") }
func TestSystemConsoleMenu(t *testing.T)        { usePages(t, "navigation.mjs") }
func TestSystemConsoleMoney(t *testing.T)       { usePages(t, "money.mjs") }
func TestSystemConsoleOffers(t *testing.T)      { usePages(t, "offers.mjs") }
func TestSystemConsoleOverview(t *testing.T)    { usePages(t, "overview.mjs") }
func TestSystemConsoleUsers(t *testing.T)       { usePages(t, "people.mjs") }
func TestSystemConsolePins(t *testing.T)        { usePages(t, "pins.mjs") }
func TestSystemConsolePortal(t *testing.T)      { usePages(t, "portal.mjs") }
func TestSystemConsolePrograms(t *testing.T)    { usePages(t, "programs.mjs") }
func TestSystemConsoleQuestions(t *testing.T)   { usePages(t, "questions.mjs") }
func TestSystemConsoleApprovals(t *testing.T)   { usePages(t, "requests.mjs") }
func TestSystemConsoleOfferReview(t *testing.T) { usePages(t, "offer-review.mjs") }
func TestSystemConsoleRoles(t *testing.T)       { usePages(t, "roles.mjs") }
func TestSystemConsoleRules(t *testing.T)       { usePages(t, "rules.mjs") }
func TestSystemConsoleRunning(t *testing.T)     { usePages(t, "running.mjs") }
func TestSystemConsoleSaleReturn(t *testing.T)  { usePages(t, "sale-return.mjs") }
func TestSystemConsoleService(t *testing.T)     { usePages(t, "service.mjs") }
func TestSystemConsolePOS(t *testing.T)         { usePages(t, "till.mjs") }
func TestSystemConsoleTyped(t *testing.T)       { usePages(t, "typed.mjs") }

// Without it a new file of web/test is never run.
func TestSystemConsoleHasATestForEachFile(t *testing.T) {
	var tests []byte
	for _, name := range []string{"system_console_test.go", "system_console_cluster_test.go"} {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		tests = append(tests, source...)
	}
	files, err := filepath.Glob("../web/test/*.mjs")
	if err != nil || len(files) == 0 {
		t.Fatal("there are no tests of pages", err)
	}
	for _, file := range files {
		name := filepath.Base(file)
		isShared := name == "browser.mjs" || name == "clock.mjs" || name == "team.mjs"
		if !isShared && !strings.Contains(string(tests), `Pages(t, "`+name+`"`) {
			t.Errorf("no test here runs %s", file)
		}
	}
}

func TestSystemConsoleOfferTypes(t *testing.T) { usePages(t, "offer-types.mjs") }

// The shop starts empty, so that only the plan prices its carts.
func TestSystemConsolePromotionPlan(t *testing.T) {
	t.Parallel()

	prefix, offset := pinClock(t)
	runPages(t, "promotion-plan.mjs", startUnder(t, prefix, t.TempDir()), offset)
}

func TestSystemConsolePriceList(t *testing.T) {
	t.Parallel()

	workbook := filepath.Join(t.TempDir(), "prices.xlsx")
	sheet := "EAN,Product name,Amount off\n12345678905,Shirt,2\n2000000000015,Kettle,50\n"

	if err := os.WriteFile(workbook, []byte(xlsxtest.Workbook(t, sheet)), 0o600); err != nil {
		t.Fatal(err)
	}

	s := start(t, t.TempDir())
	openPages(t, "price-list.mjs", 0, s.url, s.welcome, workbook)
}

func TestSystemConsoleCollections(t *testing.T) {
	t.Parallel()

	runPages(t, "collections.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsolePlainSale(t *testing.T) {
	t.Parallel()

	runPages(t, "plain-sale.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleNewShop(t *testing.T) {
	t.Parallel()

	runPages(t, "new-shop.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleOrderRefunds(t *testing.T) {
	t.Parallel()

	runPages(t, "order-refunds.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleLaunch(t *testing.T) {
	t.Parallel()

	runPages(t, "launch.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsolePreviews(t *testing.T) {
	t.Parallel()

	runPages(t, "previews.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleCodeFiles(t *testing.T) {
	t.Parallel()

	runPages(t, "code-files.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleOrderDesk(t *testing.T) {
	t.Parallel()

	runPages(t, "order-desk.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleDuties(t *testing.T) {
	t.Parallel()

	runPages(t, "duties.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleRegisterDay(t *testing.T) {
	t.Parallel()

	runPages(t, "register-day.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleGrocer(t *testing.T) {
	t.Parallel()

	runPages(t, "grocer.mjs", start(t, t.TempDir()), 0)
}

func TestSystemConsoleOwnerTasks(t *testing.T) {
	t.Parallel()

	runPages(t, "owner-tasks.mjs", start(t, t.TempDir(), "--webhook-networks", "127.0.0.0/8"), 0)
}

func TestSystemConsoleStorefront(t *testing.T) {
	t.Parallel()

	openPages(t, "storefront.mjs", 0, startStorefront(t))
}

// startStorefront runs the example as `make storefront` does, and returns its URL.
func startStorefront(t *testing.T) (url string) {
	shop := exec.Command("node", "../examples/storefront/main.mjs")
	shop.Env, shop.Stderr = environment("PORT=0"), t.Output()

	stdout, err := shop.StdoutPipe()
	if err := errors.Join(err, shop.Start()); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := errors.Join(shop.Process.Signal(os.Interrupt), shop.Wait()); err != nil {
			t.Error(err)
		}
	})

	if _, err := fmt.Fscanf(stdout, "Open %s\n", &url); err != nil {
		t.Fatal(err)
	}

	return url
}

// With 5,100 products, 105 collections and 122 promotions a week, every list has several pages.
// The generator dates promotions by the real clock, so the server's is not pinned.
func TestSystemConsoleRetailer(t *testing.T) {
	t.Parallel()

	shop, err := retailer.New(retailer.Config{Seed: 1, Scale: 0.051, Weeks: 1})
	if err != nil {
		t.Fatal(err)
	}

	s := start(t, t.TempDir())
	if _, err := shop.Build(t.Context(), s.client(), t.Logf); err != nil {
		t.Fatal(err)
	}

	runPages(t, "retailer.mjs", s, 0)
}

// consoleMax ends a browser that hangs.
const consoleMax = 15 * time.Minute

// pinClock returns a command prefix under which a server starts at a fixed time, and that time's
// offset from the real clock. The time is hours from midnight and before the demo shop opens, so
// neither "today" nor the demo's history depends on how long a test takes.
func pinClock(t *testing.T) (prefix []string, offset time.Duration) {
	t.Helper()
	pinned := time.Date(2026, time.December, 29, 4, 0, 0, 0, time.UTC)
	offset = time.Until(pinned).Truncate(time.Second)

	file := filepath.Join(t.TempDir(), "clock")
	if err := os.WriteFile(file, []byte(offset.String()), 0o600); err != nil {
		t.Fatal(err)
	}

	// The shell receives bin/scrip as $0, and passes only the arguments on.
	return []string{"env", "SCRIP_TEST_CLOCK=" + file, "sh", "-c", "exec " + wrongBinary + ` "$@"`}, offset
}

// usePages runs a file of web/test with a server of its own.
func usePages(t *testing.T, name string) {
	t.Parallel() // a browser waits much of its time
	prefix, offset := pinClock(t)
	s := startUnder(t, prefix, t.TempDir(), "--demo", "--webhook-networks", "127.0.0.0/8", "--languages", "../web/test/languages")
	runPages(t, name, s, offset)
}

// runPages runs a file of web/test against a server whose clock is ahead by offset.
func runPages(t *testing.T, name string, s *server, offset time.Duration) {
	if s.welcome == "" {
		t.Fatal("the server gave no link for its first owner")
	}
	openPages(t, name, offset, s.url, s.welcome)
}

// openPages runs a file of web/test with the arguments that browser.mjs reads.
func openPages(t *testing.T, name string, offset time.Duration, args ...string) {
	ctx, cancel := context.WithTimeout(t.Context(), consoleMax)
	defer cancel()
	cmd := exec.CommandContext(ctx, "node", append([]string{"test/" + name}, args...)...)
	cmd.Dir = "../web"
	cmd.Env = append(cmd.Environ(), "TZ=UTC", fmt.Sprint("CLOCK_OFFSET_MILLIS=", offset.Milliseconds()))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
