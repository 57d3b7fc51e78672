package plans

import (
	"errors"
	"io"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// mappingPages keeps the mapping of a file with a plan that waits for approval, since the file is not
// uploaded again.
func (d *draft) mappingPages() ([]catalog.DocumentEntry, error) {
	if len(d.learned) == 0 || !d.preview.NeedsApproval {
		return nil, nil
	}

	return catalog.PlanPages(partMapping, d.learned)
}

// LearnedMapping returns the Upload.Learned of a plan that needed approval, if any.
func (svc *Service) LearnedMapping(project uint32, id string) (learned map[string]wire.ImportAnswer, err error) {
	v := svc.core.Catalog.View()

	plan, found := findPlan(v, project, id)
	if !found {
		return nil, nil
	}

	err = v.ReadPlan(plan, partMapping, &learned)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil, nil
	}

	return learned, err
}
