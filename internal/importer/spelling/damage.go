package spelling

import (
	"regexp"
	"strings"
)

// errorValues are what spreadsheets show where a formula fails.
const errorValues = " #n/a #ref! #name? #value! #div/0! #null! #num! #spill! #calc! #error! #nv #bezug! #wert! #zahl! #valeur! #nom? #nombre? #nombre! " +
	"#valor! #¡ref! #¡valor! #¿nombre? #¡num! #rif! #valore! #nome? #verw! #waarde! #naam? #getal! #adr! #arg! #nazwa? #liczba! #hiányzik #hiv! #név? #érték! #szám! #zéróosztó! "

var shortened = regexp.MustCompile(`^[0-9]([.,][0-9]+)?[eE]\+[0-9]+$`)

// IsSheetError reports what a spreadsheet shows where a formula fails: #N/A.
func IsSheetError(text string) bool {
	return strings.HasPrefix(text, "#") && !strings.Contains(text, " ") && strings.Contains(errorValues, " "+strings.ToLower(text)+" ")
}

// IsShortened reports what a spreadsheet makes of a long number: 6.94E+12. Its last digits are lost.
func IsShortened(text string) bool {
	return strings.Contains(text, "+") && shortened.MatchString(text)
}
