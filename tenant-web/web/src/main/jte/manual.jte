@param com.jitrace.app.text.Texts text
@param String title
@param String html
<!DOCTYPE html>
<html lang="${text.language().tag()}">
  <head>
    <meta charset="utf-8" />
    <title>${title} · JiTrace</title>
    <link rel="icon" href="data:," />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="robots" content="noindex" />
    <link rel="stylesheet" href="/static/console.css" />
    <link rel="stylesheet" href="/static/manual.css" />
  </head>
  <body class="jt manual">
    <header class="acts">
      <a class="strong grow" href="/manual/">${text.say("manual.title")}</a>
      <a class="ui-button flat" href="/manual/docs/zh/README.md" lang="zh-CN">简体中文</a>
    </header>
    <main class="card">$unsafe{html}</main>
  </body>
</html>
