package main

import "fmt"

// Upper bounds for the full retailer.
const (
	goalCatalogMiB      = 1024
	goalAgedCPURatio    = 1.25
	goalRestartSeconds  = 30
	goalFirstPageMillis = 100
	goalImportP99Ratio  = 3
	goalEstimatePercent = 25
)

type retailerReport struct {
	Figures []retailerFigure `json:"figures"`
	Pages   []pageCost       `json:"pages"`
	Goals   []goal           `json:"goals"`
}

type retailerFigure struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

func (r *retailerReport) add(name, format string, args ...any) {
	value := fmt.Sprintf(format, args...)
	logf("%s: %s", name, value)

	r.Figures = append(r.Figures, retailerFigure{Name: name, Value: value})
}

// addBounded adds a figure whose goal is an upper bound.
func (r *retailerReport) addBounded(name string, value, bound float64, unit string) {
	r.add(name, "%s%s", short(value), unit)
	r.addGoal(name, value, bound, unit)
}

// addGoal adds an upper bound on a value that follows from other figures. It is printed, but not published.
func (r *retailerReport) addGoal(name string, value, bound float64, unit string) {
	r.Goals = append(r.Goals, newGoal(partRetailer, name, bound, true, unit, []float64{value}))
}

func (r *retailerReport) markdown() string {
	text := "| figure | measured |\n| --- | ---: |\n"
	for _, figure := range r.Figures {
		text += fmt.Sprintf("| %s | %s |\n", figure.Name, figure.Value)
	}

	return text
}
