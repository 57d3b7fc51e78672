package bench

import (
	"html/template"
	"math"
	"slices"
)

// series is a curve with a value for each step of a sale.
type series struct {
	name   string
	values []float64
}

func (r *Rehearsal) series(name string, value func(step int) float64) series {
	s := series{name: name, values: make([]float64, len(r.Steps))}
	for i := range s.values {
		s.values[i] = value(i)
	}

	return s
}

// charts plots the rate, the latency and the remaining stock.
func (r *Rehearsal) charts() []template.HTML {
	rate := func(name string, count func(Step) int64) series {
		return r.series(name, func(i int) float64 { return float64(count(r.Steps[i])) / r.StepSeconds })
	}

	charts := []template.HTML{
		r.chart("Shoppers per second", number,
			rate("served", func(s Step) int64 { return s.Shoppers }),
			rate("paid", func(s Step) int64 { return s.Paid }),
			rate("declined", func(s Step) int64 { return s.Declined })),
		r.chart("Latency of quotes and payments, in ms", number,
			r.series("p99", func(i int) float64 { return r.Steps[i].P99 }),
			r.series("p50", func(i int) float64 { return r.Steps[i].P50 })),
	}

	if stock := r.Stock; stock != nil {
		label := func(amount float64) string { return r.formatStock(int64(amount)) }

		charts = append(charts, r.chart("Remaining "+stock.Measure+" of "+stock.Owner, label,
			r.series("unsold", func(i int) float64 { return float64(stock.Unsold[i]) }),
			r.series("unreserved", func(i int) float64 { return float64(stock.Available[i]) })))
	}

	return charts
}

func (r *Rehearsal) chart(title string, label func(float64) string, all ...series) template.HTML {
	const gridLines = 4

	var highest float64
	for _, s := range all {
		highest = max(highest, slices.Max(s.values))
	}

	seconds, top := float64(len(r.Steps))*r.StepSeconds, gridLines*roundUp(highest/gridLines)
	c := newChart(title, [4]float64{0, seconds, 0, top}, false)

	for i := range gridLines + 1 {
		share := float64(i) / gridLines

		c.gridY(top*share, label(top*share))
		c.gridX(seconds*share, spokenSeconds(seconds*share))
	}

	for _, s := range all {
		points := make([][2]float64, len(s.values))
		for i, value := range s.values {
			points[i] = [2]float64{float64(i+1) * r.StepSeconds, value}
		}

		c.curve(s.name, points, false)
	}

	return template.HTML(c.end())
}

// roundUp returns the next whole number with at most two significant digits.
func roundUp(v float64) float64 {
	unit := math.Pow(10, max(math.Floor(math.Log10(v))-1, 0))

	return max(math.Ceil(v/unit)*unit, 1)
}
