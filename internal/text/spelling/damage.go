package spelling

import (
	"regexp"
	"strings"
)

const errorValues = " #n/a #ref! #name? #value! #div/0! #null! #num! #spill! #calc! #error! #nv #bezug! #wert! #zahl! #valeur! #nom? #nombre? #nombre! " +
	"#valor! #¡ref! #¡valor! #¿nombre? #¡num! #rif! #valore! #nome? #verw! #waarde! #naam? #getal! #adr! #arg! #nazwa? #liczba! #hiányzik #hiv! #név? #érték! #szám! #zéróosztó! "

var shortened = regexp.MustCompile(`^[0-9]([.,][0-9]+)?[eE]\+[0-9]+$`)

// IsSheetError reports whether text is a formula error such as #N/A.
func IsSheetError(text string) bool {
	return strings.HasPrefix(text, "#") && !strings.Contains(text, " ") && strings.Contains(errorValues, " "+strings.ToLower(text)+" ")
}

// IsTruncated reports whether text is a number truncated to scientific notation, such as 6.94E+12.
func IsTruncated(text string) bool {
	return strings.Contains(text, "+") && shortened.MatchString(text)
}
