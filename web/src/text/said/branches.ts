// What the server says of branches and tills.
export const branches: Record<string, string> = {
  'The code holds only in these branches: {}': 'Der Code gilt nur in diesen Filialen: {1}',
  'The code holds only in branches that are closed': 'Der Code gilt nur in Filialen, die geschlossen sind',
  'This till is closed: {}': 'Diese Kasse ist geschlossen: {1}',
  'This branch is closed: {}': 'Diese Filiale ist geschlossen: {1}',
  'A till names no other branch than its own': 'Eine Kasse nennt keine andere Filiale als ihre eigene',
  'Only a server of the shop names a branch': 'Nur ein Server des Shops nennt eine Filiale',
  'A project has at most {} branches, and as many tills': 'Ein Projekt hat höchstens {1} Filialen und ebenso viele Kassen',
  '{} has one who is at another till, and has to be taken off there first: {}': 'Jemand davon gehört zu einer anderen Kasse und muss dort erst ausgetragen werden: {2}',
}
