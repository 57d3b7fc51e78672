package cli

import "testing"

// largeShop has 100 million production orders after three years.
const largeShop = "--rate 1.057 --days 1095 --codes 0 --customers 1000000 --lines 20 --matching-promotions 16"

func TestRecoveryTimesAreOrdered(t *testing.T) {
	for name, flags := range map[string]string{
		"empty":       "--rate 0 --codes 0",
		"one sale":    "--people 200000 --codes 10000",
		"tiny orders": "--rate 20 --codes 1000000",
		"large shop":  largeShop,
	} {
		t.Run(name, func(t *testing.T) {
			a := estimate(t, flags)
			if a.RestartSeconds < 1 {
				t.Errorf("restart = %d s, want at least 1", a.RestartSeconds)
			}

			for what, c := range map[string]struct{ partial, complete int64 }{
				"join":    {a.JoinSellsSeconds, a.JoinVotesSeconds},
				"restore": {a.RestoreOnDemandSeconds, a.RestoreSeconds},
			} {
				if c.partial < a.RestartSeconds || c.complete < c.partial {
					t.Errorf("restart, partial and complete %s = %d, %d and %d s, want them ascending", what, a.RestartSeconds, c.partial, c.complete)
				}
			}
		})
	}
}

func TestOnlyCompleteCopiesWaitForTheArchive(t *testing.T) {
	a := estimate(t, largeShop)
	archive := 1095 * a.HistoryDay

	for name, c := range map[string]struct{ partial, complete, rate int64 }{
		"join":    {a.JoinSellsSeconds, a.JoinVotesSeconds, a.CopyRate},
		"restore": {a.RestoreOnDemandSeconds, a.RestoreSeconds, a.RestoreRate},
	} {
		transfer := archive / c.rate
		if saved := c.complete - c.partial; saved < transfer*9/10 || saved > transfer {
			t.Errorf("%s: selling early saves %d s, want most of the archive's %d s", name, saved, transfer)
		}
	}
}

func TestRecoveryRates(t *testing.T) {
	for name, c := range map[string]struct {
		flags                 string
		wantCopy, wantRestore int64
	}{
		"defaults":           {"", 64 << 20, 100 << 20},
		"given":              {"--copy-rate 10MiB --restore-rate 20MiB", 10 << 20, 20 << 20},
		"below the minimum":  {"--copy-rate 1KiB --restore-rate 1KiB", 1 << 20, 1 << 10},
		"faster than a node": {"--copy-rate 10GiB --restore-rate 10GiB", 200 << 20, 200 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			a := estimate(t, largeShop+" "+c.flags)
			if a.CopyRate != c.wantCopy || a.RestoreRate != c.wantRestore {
				t.Errorf("copy and restore rates = %d and %d, want %d and %d", a.CopyRate, a.RestoreRate, c.wantCopy, c.wantRestore)
			}
		})
	}
}

func TestEstimatedTimesAreRoundedUp(t *testing.T) {
	for seconds, want := range map[int64]string{
		1: "1s", 599: "9m59s", 600: "10m", 601: "11m", 3600: "1h", 3601: "1h1m", 35999: "10h", 36001: "11h",
	} {
		if got := formatEstimatedTime(seconds); got != want {
			t.Errorf("formatEstimatedTime(%d) = %s, want %s", seconds, got, want)
		}
	}
}
