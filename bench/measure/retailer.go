package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

const (
	partRetailer  = "retailer"
	stageBuild    = "build"
	stageCheckout = "checkout"
)

// retailerRun compares the reference retailer after years of sales with its own first week.
type retailerRun struct {
	comparison
	config retailer.Config
	stages []string
	port   int // the next port for a server, or 0 for any free one
	// previous is the binary of an earlier release, or empty.
	previous string

	retailer *retailer.Retailer
	scratch  string
	// These serve copies, so that measurements leave the built directories as they are.
	aged, firstWeek *shopServer
	report          retailerReport
}

type retailerStage struct {
	name string
	run  func(*retailerRun, context.Context) error
}

// retailerStages follow the build. A restart resets the peak memory, so those stages come last.
var retailerStages = []retailerStage{
	{"lists", (*retailerRun).measureLists},
	{"memory", (*retailerRun).measureMemory},
	{"returns", (*retailerRun).verifyReturns},
	{"cpu", (*retailerRun).compareCPU},
	{"import", (*retailerRun).measureImport},
	{"capacity", (*retailerRun).compareCapacity},
	{"plan", (*retailerRun).measurePlan},
	{"restart", (*retailerRun).measureRestarts},
	{stageCheckout, (*retailerRun).measureFirstCheckouts},
}

func retailerStageNames() []string {
	names := []string{stageBuild}
	for _, stage := range retailerStages {
		names = append(names, stage.name)
	}

	return names
}

func retailerCommand(ctx context.Context, args []string) error {
	r, err := newRetailerRun(args)
	if err != nil {
		return err
	}
	if err := r.runStages(ctx); err != nil {
		return err
	}

	text := r.head(ctx, commandLine("make bench-retailer", args), "pricing and checkouts: median (min–max)") + r.report.markdown()

	return r.publish(r.report, partRetailer, text, r.report.Goals, nil)
}

func newRetailerRun(args []string) (*retailerRun, error) {
	r := &retailerRun{config: retailer.Config{Seed: cartSeed}, stages: retailerStageNames()}

	f := flag.NewFlagSet(partRetailer, flag.ContinueOnError)
	f.Float64Var(&r.config.Scale, "scale", 1, "fraction of the reference retailer's full size; -quick uses the smallest")
	f.IntVar(&r.config.Weeks, "weeks", retailer.WeeksMax, "weeks of history; -quick uses 1")
	f.IntVar(&r.port, "port", 0, "the first of 30 loopback ports for the servers; 0 uses any free ones")
	f.StringVar(&r.previous, "previous", "", "an earlier release's program, for the stage checkout; it must have run the stage build")
	if err := r.parse(f, args, 5*time.Second); err != nil {
		return nil, err
	}

	if r.quick {
		r.config.Scale, r.config.Weeks = retailer.ScaleMin, 1
	}
	if r.config.Weeks < 1 {
		return nil, errors.New("-weeks must be positive")
	}

	if r.only != "" {
		r.stages = strings.Split(r.only, ",")
	}
	for _, name := range r.stages {
		if known := retailerStageNames(); !slices.Contains(known, name) {
			return nil, fmt.Errorf("-only: %q is not one of the stages %s", name, strings.Join(known, ","))
		}
	}

	return r, nil
}

func (r *retailerRun) runStages(ctx context.Context) (err error) {
	if r.retailer, err = retailer.New(r.config); err != nil {
		return err
	}
	r.notes = []string{r.retailer.String(), "`--memory-budget " + retailerBudget + "`"}

	if slices.Contains(r.stages, stageBuild) {
		if err := r.build(ctx); err != nil {
			return fmt.Errorf("%s: %w", stageBuild, err)
		}
	}

	stages := slices.DeleteFunc(slices.Clone(retailerStages), func(s retailerStage) bool { return !slices.Contains(r.stages, s.name) })
	if len(stages) == 0 {
		return nil
	}

	return r.measureCopies(ctx, stages)
}

func (r *retailerRun) measureCopies(ctx context.Context, stages []retailerStage) (err error) {
	if r.scratch, err = os.MkdirTemp(r.dir, "copies-"); err != nil {
		return err
	}

	r.aged = r.newServer(filepath.Join(r.scratch, agedName))
	r.firstWeek = r.newServer(filepath.Join(r.scratch, firstWeekName))
	defer func() { err = errors.Join(err, r.aged.kill(), r.firstWeek.kill(), os.RemoveAll(r.scratch)) }()

	// That stage comes last, and has a copy of its own.
	if stages[0].name != stageCheckout {
		if err := r.serveCopy(ctx, r.aged, r.config.Weeks); err != nil {
			return err
		}
	}

	for _, stage := range stages {
		logf("stage %s", stage.name)
		if err := stage.run(r, ctx); err != nil {
			return fmt.Errorf("%s: %w", stage.name, err)
		}
	}

	return nil
}
