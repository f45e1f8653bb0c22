"""The website. `site` writes the pages (docs/site.md), and `tab` the part in which cells run (docs/tab.md).

The frames, the style sheet, the theme and search are in tools/templates/site/, and use the colours
of the pictures (docs/look.md). These features span several folders:

- Routes: site_routes.py, with the templates routes.html and all-lessons.html. A page holds every
  route's version, and route-choice.html shows the reader's. Without JavaScript, that is the first
  route. A lesson that is not on it takes its neighbours from the first route that has it.
- Cells: site_cells.py and web/page/. web/shared/needs.js decides which cells a cell needs,
  ledger.js which of them must run, and web/page/runner.js when. web/editor/package.json has
  CodeMirror's version, and with it the planner's grammar.
- Guesses, exercises' cards, written answers and a unit's results: web/shared/, with lesson.css.
- An exercise's screen: web/shared/exercise*, which web/page/exercise*.js and exercise-page.css put
  on a page. Its tasks come from run/stages.json, so they need no Java.
- The front page's cluster: site_front.py, web/front/ and web/page/front.js. An instructor's course
  has no such cluster.
- The page of levels: site_levels.py and web/page/levels.js. An instructor's site has levels only
  in its lessons.
- Progress and the review: site_review.py, web/page/progress-page.js and review.js, and
  web/notebook/schedule.js.
- An incident's page: site_incident.py, incident.css and web/page/incident*.js.
- Links to runs: web/page/shared.js and sandbox.js. linking.py joins the JVM into one script for
  the sandbox, so top-level names in web/jvm/ must differ.
"""
