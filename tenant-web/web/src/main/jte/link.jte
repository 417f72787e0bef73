@param com.jitrace.app.text.Texts text
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
<html lang="${text.language().tag()}" dir="${text.language().direction()}">
<head>
  <meta charset="utf-8" />
  <title>${text.say("page.link-title")} · JiTrace</title>
  <link rel="icon" href="data:," />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <meta name="color-scheme" content="light dark" />
  <meta name="robots" content="noindex" />
  <link rel="stylesheet" href="/static/public.css" />
</head>
<body>
<header class="top"><p class="brand">JiTrace</p></header>
<main>
  <section class="card">
    <h1>${text.say("page.link-title")}</h1>
    <form id="secret-link" method="post">
      <label for="secret">${text.say("page.link-paste")}</label>
      <input id="secret" name="secret" type="text" required="required" autocomplete="off" data-testid="paste-link" />
      <button data-testid="open-link">${text.say("report.next")}</button>
    </form>
  </section>
</main>
<footer>@template.filings(parts)</footer>
<script src="/static/secret-link.js" nonce="${parts.nonce()}"></script>
</body>
</html>
