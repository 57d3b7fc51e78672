package dryrun

import (
	"slices"
	"testing"
)

func TestInJSON(t *testing.T) {
	t.Parallel()

	for body, want := range map[string][]Flag{
		` { "a" : [1], "dry" : true }`:      {{"dry", "true"}},
		`{"\u0064ry":true}`:                 {{"dry", "true"}},
		`{"dry":false,"dry":1}`:             {{"dry", "1"}},
		`{"dry_run":"no","dryRun":"00"}`:    {{"dry_run", `"no"`}, {"dryRun", `"00"`}},
		`{"dry":0,"dry_run":"0"}`:           nil,
		`{"dry":"","dryRun":"FALSE"}`:       nil,
		`{"dry":True}`:                      {{"dry", ""}},
		`{"dry": false ,"dry_run": null }`:  nil,
		`{"metadata":{"dry":true}}`:         nil,
		`{"preview":true,"simulated":true}`: nil,
		`["dry"]`:                           nil,
		``:                                  nil,
	} {
		if got := InJSON([]byte(body)); !slices.Equal(got, want) {
			t.Errorf("InJSON(%s) = %v, want %v", body, got, want)
		}
	}
}
