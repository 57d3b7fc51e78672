package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

type zonesReport struct {
	Loads  []zonesRow `json:"loads"`
	Faults []zonesRow `json:"faults"`
	Plans  []zonesRow `json:"plans"`
}

// zonesRow holds the results of a workload or fault, for one delay and build.
type zonesRow struct {
	Name      string        `json:"name"`
	Delay     time.Duration `json:"delay_ns"`
	System    string        `json:"system"`
	Rounds    []round       `json:"rounds,omitempty"`
	Failovers []float64     `json:"failover_ms,omitempty"`
	Plan      planSeconds   `json:"plan_seconds,omitzero"`
}

func (r *zonesRow) line(figures ...string) string {
	return fmt.Sprintf("| %s | %d ms | %s | %s |\n", r.Name, r.Delay.Milliseconds(), r.System, strings.Join(figures, " | "))
}

func (r *zonesReport) tables() string {
	text := "| workload | delay each way | system | requests/s | p50 ms | p99 ms | actual delay ms |\n" +
		"| --- | ---: | --- | ---: | ---: | ---: | ---: |\n"
	for _, row := range r.Loads {
		text += row.line(figureText(row.Rounds, roundRate), figureText(row.Rounds, roundP50),
			figureText(row.Rounds, roundP99), figureText(row.Rounds, roundDelay))
	}

	text += "\n| failover | delay each way | system | ms until a redemption succeeds |\n| --- | ---: | --- | ---: |\n"
	for _, row := range r.Faults {
		text += row.line(spreadText(bench.SpreadOf(row.Failovers)))
	}

	if len(r.Plans) > 0 {
		text += "\n| promotion plan | delay each way | system | preview s | import s | undo s |\n| --- | ---: | --- | ---: | ---: | ---: |\n"
	}
	for _, row := range r.Plans {
		text += row.line(secondsText(row.Plan.Preview), secondsText(row.Plan.Apply), secondsText(row.Plan.Undo))
	}

	return text
}
