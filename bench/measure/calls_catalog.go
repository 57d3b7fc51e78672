package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// startWithPromotions serves a copy of a data directory that has only the shop's promotions. The
// original is kept for later runs, since each campaign takes several disk syncs to create.
func (c *callsRun) startWithPromotions(ctx context.Context, name string, shop *shopload.Shop) (*target, error) {
	digest := xxhash.Sum64String(fmt.Sprint(shop.Promotions))
	original := filepath.Join(c.dir, fmt.Sprintf("promotions-%d-%x", len(shop.Promotions), digest))
	if _, err := os.Stat(original); errors.Is(err, os.ErrNotExist) {
		if err := c.createPromotions(ctx, original, shop); err != nil {
			return nil, errors.Join(err, os.RemoveAll(original))
		}
	}

	return c.start(ctx, system{name, func(ctx context.Context, t *target, w *workload, dir string) error {
		if err := os.CopyFS(filepath.Join(dir, "n1"), os.DirFS(original)); err != nil {
			return err
		}
		if err := scripSystem(name, c.binary).start(ctx, t, w, dir); err != nil {
			return err
		}

		_, err := t.usageWhenIdle(ctx)
		return err
	}})
}

func (c *callsRun) createPromotions(ctx context.Context, data string, shop *shopload.Shop) error {
	s, err := startScrip(ctx, c.binary, data)
	if err != nil {
		return err
	}

	return errors.Join(shop.CreatePromotions(ctx, s.admin.CreateCampaign), s.stop())
}
