package domain

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// RenderSchedule decodes a stored schedule.
func RenderSchedule(text json.RawMessage) wire.Schedule {
	if len(text) == 0 {
		return wire.Schedule{}
	}
	var w wire.Schedule
	if json.Unmarshal(text, &w) != nil {
		return wire.Schedule{}
	}
	return w
}

// CompileSchedule validates and encodes a schedule.
func CompileSchedule(c *core.Call, w *wire.Schedule) (json.RawMessage, error) {
	if w.Empty() {
		return nil, nil
	}
	if _, err := discount.ReadSchedule(w); err != nil {
		return nil, core.AsWire(c, err)
	}
	text, err := json.Marshal(w)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, nil
}

func PatchSchedule(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (patch catalog.Patch[json.RawMessage], err error) {
	requested := wire.ScheduleUpdate{ValidityTimeframe: req.ValidityTimeframe, ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours}
	if !UpdatesSchedule(&requested) {
		return patch, nil
	}
	text, err := CompileSchedule(c, PatchedSchedule(RenderSchedule(campaign.Schedule), &requested))
	if text == nil {
		return catalog.Clear[json.RawMessage](), err
	}
	return catalog.Set(text), err
}

func UpdatesSchedule(req *wire.ScheduleUpdate) bool {
	return req.ValidityTimeframe.Set || req.ValidityDayOfWeek.Set || req.ValidityHours.Set
}

// PatchedSchedule applies a partial update to w.
func PatchedSchedule(w wire.Schedule, req *wire.ScheduleUpdate) *wire.Schedule {
	if frame := &req.ValidityTimeframe; frame.Set {
		if w.ValidityTimeframe = &frame.Value; frame.Null {
			w.ValidityTimeframe = nil
		}
	}
	if req.ValidityDayOfWeek.Set {
		w.ValidityDayOfWeek = req.ValidityDayOfWeek.Value
	}
	if hours := &req.ValidityHours; hours.Set {
		if w.ValidityHours = &hours.Value; hours.Null {
			w.ValidityHours = nil
		}
	}
	return &w
}
