package main

import (
	"fmt"
	"slices"
	"strings"
)

// allowedLabels describes the values of each allowed label (M3).
var allowedLabels = map[string]string{
	"campaign":  "ids of at most 20 campaigns, and empty where there is none",
	"cause":     "one at a time: an S3 error code, a system error, `timeout`, `network error`, `no such directory` or `segment not copied`",
	"class":     "classes of HTTP status, 1xx to 5xx",
	"cluster":   "the cluster's id",
	"consumer":  "`earnings`, `referrals`, `card_sales`, `automations`, `emails`",
	"error":     "[error keys](../errors/README.md)",
	"goroutine": "`log`, `apply`, `views`, `views_commit`",
	"group":     "`catalog` and `shard-0` to the last shard",
	"key":       "ids of at most 20 API keys, and empty where there is none",
	"kind":      "kinds of jobs",
	"member":    "ids of nodes, at most 15",
	"name":      "the name of the campaign in the label `campaign`",
	"operation": "`redemption`, `validation`",
	"outcome":   "`succeeded`, `replayed` and the [error keys](../errors/README.md)",
	"priority":  "`browse`, `report`",
	"reason":    "`same_disk`, `other_place`, `other_server`, `lost_pieces`, `check_failed`, `not_kept`",
	"role":      "`voter`, `learner`",
	"route":     "route names, and `other`",
	"limit":     "a name from [Limits](limits.md)",
	"project":   "the project's name, or empty for a limit of the whole server",
	"shard":     "the shard's number, from 0",
	"stage":     "`evaluate`, `commit`, `reply`",
	"state":     "`starting`, `ready`, `not_ready`, `recovery`, `draining`",
	"status":    "how a job ended: `done`, `failed`",
	"table":     "`codes`, `sides`, `customers`, `uses`, `journal`, `indexes`",
	"version":   "the binary's version",
}

// dimensions lists physical units. Other families count the last word of their name (M4).
var dimensions = map[string]string{"seconds": "seconds", "bytes": "bytes", "ratio": "ratio"}

// validate returns violations of M3 and M4.
func validate(families []family) (errs []error) {
	for _, f := range families {
		for _, label := range f.labels {
			if _, ok := allowedLabels[label]; !ok {
				errs = append(errs, fmt.Errorf("%s: the label %s is not of a known finite set (M3)", f.name, label))
			}
		}
		if !strings.HasPrefix(f.name, "scrip_") || strings.Count(f.name, "_") < 2 {
			errs = append(errs, fmt.Errorf("%s is not named scrip_<room>_<thing>_<unit>", f.name))
		}
		if counts := strings.HasSuffix(f.name, "_total"); counts != (f.kind == "counter") {
			errs = append(errs, fmt.Errorf("%s is a %s: counters end in _total, and nothing else does", f.name, f.kind))
		}
		if word := stem(unitWord(f.name)); !strings.Contains(strings.ToLower(f.help), word) {
			errs = append(errs, fmt.Errorf("%s: the help does not say %q: %s (M4)", f.name, word, f.help))
		}
		if !strings.HasSuffix(f.help, ".") {
			errs = append(errs, fmt.Errorf("%s: the help is no sentence: %s", f.name, f.help))
		}
	}
	return errs
}

// unitWord is the last word of a name, _total apart.
func unitWord(name string) string {
	name = strings.TrimSuffix(name, "_total")
	return name[strings.LastIndexByte(name, '_')+1:]
}

// stem allows the singular in help text.
func stem(word string) string {
	if _, ok := dimensions[word]; ok {
		return word
	}
	return strings.TrimSuffix(word, "s")
}

func unit(name string) string {
	if u, ok := dimensions[unitWord(name)]; ok {
		return u
	}
	return "count"
}

// labelNames returns the labels that any family uses, sorted.
func labelNames(families []family) (names []string) {
	for _, f := range families {
		names = append(names, f.labels...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
