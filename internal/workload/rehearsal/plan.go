package rehearsal

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// applyPlan applies a plan unless that has happened, and returns the campaigns that it starts or changes.
func (s *Sale) applyPlan(ctx context.Context, api *client.Client, choice Choice) (ids []string, err error) {
	var job string

	switch file, readErr := os.ReadFile(choice.Plan); {
	case errors.Is(readErr, fs.ErrNotExist):
		job, err = s.applyStoredPlan(ctx, api, choice.Plan)
	case readErr != nil:
		err = readErr
	default:
		job, err = s.importPlan(ctx, api, file, wire.PlanImport{Map: choice.PlanMap, FileName: filepath.Base(choice.Plan)})
	}

	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", choice.Plan, err)
	}

	if _, err := api.Wait(ctx, job, nil); err != nil {
		return nil, fmt.Errorf("plan %s: %w", choice.Plan, err)
	}

	plan, err := api.PromotionPlan(ctx, job)
	if err != nil {
		return nil, err
	}

	s.Name = cmp.Or(plan.Name, choice.Plan)

	for _, change := range plan.Changes {
		if change.Action != wire.PlanEnded {
			ids = append(ids, change.CampaignID)
		}
	}

	return ids, nil
}

// applyStoredPlan returns the plan's job.
func (s *Sale) applyStoredPlan(ctx context.Context, api *client.Client, id string) (job string, err error) {
	plan, err := api.PromotionPlan(ctx, id)

	switch {
	case client.IsNotFound(err):
		return "", errors.New("there is no such file, and the project has no plan with that ID")
	case err != nil:
		return "", err
	case plan.AsyncActionID != "":
		return plan.AsyncActionID, nil
	}

	accepted, err := api.ApplyPromotionPlan(ctx, id)
	if err != nil {
		return "", err
	}

	s.note("the plan awaits approval, and was applied in the copy")

	return accepted.AsyncActionID, nil
}

// importPlan returns the plan's job.
func (s *Sale) importPlan(ctx context.Context, api *client.Client, file []byte, req wire.PlanImport) (job string, err error) {
	preview, err := api.PreviewPromotions(ctx, bytes.NewReader(file), req)

	switch {
	case err != nil:
		return "", err
	case len(preview.Errors) > 0:
		return "", fmt.Errorf("line %d: %s", preview.Errors[0].Line, preview.Errors[0].Details)
	case preview.Selection == "":
		return "", errors.New("it cannot be applied; scrip promotions import --dry-run shows why")
	case preview.Counts.New+preview.Counts.Changed == 0:
		return "", errors.New("it starts and changes no promotion. If it has been applied, pass the ID of its plan or job")
	}

	accepted, err := api.ImportPromotions(ctx, bytes.NewReader(file), req)
	if err != nil {
		return "", err
	}

	s.note("the plan was applied in the copy")

	return accepted.AsyncActionID, nil
}
