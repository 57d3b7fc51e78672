package codefile

import (
	"strings"
	"testing"
)

// spentWords and leftWords are what shops write above what was used, and above what is left.
const (
	spentWords = "Used|Spent|Redeemed|Utilised|Eingelöst|Verbraucht|Verwendet|Genutzt|Utilisé|Dépensé|Consommé|Usado|Gastado|Canjeado|Utilizado|Speso|Usato|Utilizzato|Gebruikt|Besteed|Verbruikt|Wykorzystano|Zużyto|Użyto|" +
		"Použito|Utraceno|Vyčerpáno|Använt|Förbrukat|Inlöst|Brugt|Indløst|Forbrugt|Brukt|Innløst|Gasto|Resgatado|Harcanan|Kullanılan|Elköltve|Elköltött|Felhasznált|Felhasználva|Beváltva|Elhasznált|FELHASZNALT"
	leftWords = "Left|Remaining|Rest|Übrig|Verbleibend|Noch übrig|Reste|Restant|Queda|Restante|Rimanente|Rimasto|Resterend|Over|Pozostało|Zostało|Zbývá|Kvar|Återstående|Tilbage|Gjenstående|Igjen|Resta|Kalan|" +
		"Maradt|Maradék|Hátralévő|Megmaradt|HATRALEVO"
)

// Without this a gift card that was spent is full again, since its list says so in another language or with a unit.
func TestSpentCardsStaySpent(t *testing.T) {
	for _, name := range strings.Split(spentWords, "|") {
		shopList(t, "Gift card code,Value,"+name+"\nA,€50,€50\nB,€50,€12.50\n", "A=0/5000 B=3750/5000")
		for _, unit := range []string{" (€)", " (EUR)", " EUR", " in €", " [eur]", "_eur"} {
			shopList(t, "Gift card code,Value,"+name+unit+"\nA,€50,50\nB,€50,12.50\n", "A=0/5000 B=3750/5000")
		}
	}
	for _, name := range strings.Split(leftWords, "|") {
		shopList(t, "Gift card code,Value,"+name+"\nA,€50,€0\nB,€50,€12.50\n", "A=0/5000 B=1250/5000")
		shopList(t, "Gift card code,Value,"+name+" (€)\nA,€50,0\nB,€50,12.50\n", "A=0/5000 B=1250/5000")
	}
	for _, name := range []string{"Ausgegeben", "Wydano", "Xyz", "Felhasználtuk", "Xyz (€)"} { // spent, or handed out; or nobody knows
		shopList(t, "Gift card code,Value,"+name+"\nA,€50,€50\n", "refused: the unrecognized column "+name+" may contain amounts…")
	}
	shopList(t, "Code,Discount,Used (€)\nA,10%,5\n", "(redeemed_amount is an amount spent, but discounts count uses…")
}

// Without this a code that was used works again, since its list counts uses in pieces.
func TestUsedCodesStayUsed(t *testing.T) {
	for _, name := range strings.Split(spentWords, "|") {
		for _, unit := range []string{" (pcs)", " (db)", " db", " (Stk.)", " (szt.)", " (ks)", " (x)", " (adet)"} {
			shopList(t, "Code,Discount,"+name+unit+"\nA,10%,1\nB,10%,0\n", "A-10% 1/ B-10% 0/")
		}
		shopList(t, "Code,Discount,"+name+"\nA,10%,1\n", "refused: "+name+" indicates that the code was used (1), but may be a count or an amount…")
	}
	for _, name := range strings.Split(leftWords, "|") {
		shopList(t, "Code,Discount,"+name+" (pcs)\nA,10%,3\nB,10%,0\n", "A-10% 0/3 B-10% 1/1")
	}
	shopList(t, "Code,Discount,Anzahl eingelöst,Limit (Stk.)\nA,10%,3,5\n", "A-10% 3/5")
}

// Without this a code for five hundred customers works once, or one for each customer is for somebody alone.
func TestCodeUsageLimits(t *testing.T) {
	for _, name := range strings.Split("Felhasználható|Beváltható|Einlösbar|Verwendbar|Utilisable|Canjeable|Utilizzabile|Použitelné|Kullanılabilir|Usable", "|") {
		shopList(t, "Code,Discount,"+name+"\nA,10%,500\nB,10%,yes\nC,10%,no\nD,10%,2028-12-31\nE,10%,1\nF,10%,0\nG,10%,5 x\nH,10%,unlimited\n", "A-10% 0/500 B-10% C-10% off D-10% 2029-01-01 E-10% F-10% off G-10% 0/5 H-10% 0/∞")
		shopList(t, "Gift card code,Value,"+name+"\nA,€50,500\n", `refused: `+name+` is "500", which may mean remaining…`)
		shopList(t, "Gift card code,Value,"+name+" (€)\nA,€50,12.50\n", "A=1250/5000")
		shopList(t, "Gift card code,Value,"+name+"\nA,€50,€12.50\nB,€50,yes\n", "A=1250/5000 B=5000/5000")
		shopList(t, "Code,Discount,Times used,"+name+"\nA,10%,0,500\nB,10%,40,500\n", "A-10% 0/500 ("+name+" is \"500\", which may mean remaining or used…")
		shopList(t, "Code,Discount,Limit,"+name+"\nA,10%,500,1\n", "("+name+" is \"1\", which may mean remaining or used…")
	}
	for _, name := range strings.Split("Még felhasználható|Még beváltható|Noch einlösbar|Encore utilisable|Ancora utilizzabile|Do wykorzystania", "|") {
		shopList(t, "Code,Discount,"+name+"\nA,10%,500\nB,10%,0\n", "A-10% 0/500 B-10% 1/1")
	}
	for _, name := range strings.Split("Vásárlónként|Ügyfelenként|Fejenként|Pro Kunde|Je Kunde|Par client|Por cliente|Per cliente|Per klant|Na klienta|Na zákazníka|Per kund|Pr. kunde|Müşteri başına|Per person", "|") {
		shopList(t, "Code,Discount,"+name+"\nA,10%,1\nB,10%,3\n", "A-10% each1 B-10% each3")
	}
	for _, name := range strings.Split("Hányszor|Wie oft|How often|Combien de fois|Cuántas veces|Quante volte|Hoe vaak|Ile razy|Kolikrát", "|") {
		shopList(t, "Code,Discount,"+name+"\nA,10%,500\n", "refused: "+name+` is "500", which may mean remaining or used…`)
	}
}
