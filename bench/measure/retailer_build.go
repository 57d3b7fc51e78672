package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

const agedName, firstWeekName = "aged", "first-week"

// builtDir returns the data directory of the shop with a history. All ages above 0 share one.
func (r *retailerRun) builtDir(weeks int) string {
	name := agedName
	if weeks == 0 {
		name = firstWeekName
	}

	return filepath.Join(r.dir, fmt.Sprintf("retailer-%g-%s", r.config.Scale, name))
}

// build resumes both shops. On complete ones, it renews the current week's promotions.
func (r *retailerRun) build(ctx context.Context) error {
	aged := r.builtDir(r.config.Weeks)

	if _, err := os.Stat(aged); !errors.Is(err, os.ErrNotExist) {
		if err := r.buildShop(ctx, r.config.Weeks); err != nil {
			return err
		}

		return r.buildShop(ctx, 0)
	}

	if err := r.buildShop(ctx, 0); err != nil {
		return err
	}
	if err := copyData(aged, r.builtDir(0)); err != nil {
		return err
	}

	return r.buildShop(ctx, r.config.Weeks)
}

func (r *retailerRun) buildShop(ctx context.Context, weeks int) error {
	config := r.config
	config.Weeks = weeks
	config.OwnsProject = true

	shop, err := retailer.New(config)
	if err != nil {
		return err
	}

	s := r.newServer(r.builtDir(weeks))
	if err := s.start(ctx); err != nil {
		return err
	}

	_, err = shop.Build(ctx, s.api, logf)

	return errors.Join(err, s.stop())
}

// copyData leaves nothing at to if it is interrupted.
func copyData(to, from string) error {
	partial := to + ".partial"
	if err := errors.Join(os.RemoveAll(partial), os.Mkdir(partial, 0o700)); err != nil {
		return err
	}
	if err := os.CopyFS(partial, os.DirFS(from)); err != nil {
		return err
	}

	return os.Rename(partial, to)
}

// serveCopy starts s on a copy of the shop with a history of weeks, unless it is running.
func (r *retailerRun) serveCopy(ctx context.Context, s *shopServer, weeks int) error {
	if s.node != nil {
		return nil
	}

	if err := copyData(s.data, r.builtDir(weeks)); err != nil {
		return fmt.Errorf("copy the result of the stage %s: %w", stageBuild, err)
	}
	if err := s.start(ctx); err != nil {
		return err
	}

	if err := r.checkPromotions(ctx, s, weeks); err != nil {
		return err
	}

	return s.awaitIndexes(ctx)
}

// checkPromotions fails if the current week's promotions have expired since the build.
func (r *retailerRun) checkPromotions(ctx context.Context, s *shopServer, weeks int) error {
	newest, err := s.api.Campaign(ctx, r.retailer.WeeklyPromotion(weeks, r.retailer.Size().Promotions()-1))
	if err != nil && !client.IsNotFound(err) {
		return err
	}
	if err != nil || time.Until(time.UnixMilli(int64(newest.ExpirationDate))) < time.Hour {
		return fmt.Errorf("the promotions of week %d are not running; run the stage %s", weeks+1, stageBuild)
	}

	return nil
}
