@param com.jitrace.app.text.Texts text
@param com.jitrace.app.start.demo.DemoTour tour
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
<html lang="${text.language().tag()}">
<head>
<meta charset="utf-8" />
<title>${text.say("tour.title")}</title>
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<link rel="stylesheet" href="/static/public.css" />
<link rel="stylesheet" href="/static/tour.css" />
<script type="module" src="/static/tour.js" nonce="${parts.nonce()}"></script>
</head>
<body class="tour">
<header class="top">
  <p class="brand">JiTrace</p>
  <nav aria-label="${text.say("page.language")}"><a href="?lang=${text.language().other().tag()}"
      lang="${text.language().other().tag()}">${text.language().other().ownName()}</a></nav>
</header>
<main>
  <h1>${text.say("tour.title")}</h1>
  <p>${text.say("tour.lead")}</p>
  @for(var why : tour.whyIncomplete().stream().toList())<p class="step">${text.say(why)}</p>@endfor
  <p id="failed" class="step" role="alert" hidden><a href="/console/">${text.say("tour.failed")}</a></p>
  <h2>${text.say("tour.stories")}</h2>
  <div class="stories">
    @for(var story : tour.stories())
      <section class="card" data-testid="story-${story.id()}">
        <h3>${text.say("tour." + story.id())}</h3>
        <p>${text.say("tour." + story.id() + ".how")}</p>
        @if(!story.code().isEmpty())<p><code>${story.code()}</code></p>@endif
        <div class="doors">
          @if(!story.page().isEmpty())<a class="button" href="${story.page()}">${text.say("tour.as-consumer")}</a>@endif
          @for(var door : story.door().stream().toList())
            @template.door(door, text.say("tour.as", text.say("tour.role." + door.role())))
          @endfor
        </div>
      </section>
    @endfor
  </div>
  <h2>${text.say("tour.states")}</h2>
  <p>${text.say("tour.states.how")}</p>
  <div class="samples">
    @for(var sample : tour.samples())
      <a class="card" href="${sample.page()}"><img src="${sample.picture()}" alt="" />${text.say("tour.state." + sample.state())}</a>
    @endfor
  </div>
  <h2>${text.say("tour.roles")}</h2>
  <div class="doors">
    @for(var door : tour.doors())
      @template.door(door, text.say("tour.role." + door.role()))
    @endfor
  </div>
  <h2>${text.say("tour.audit")}</h2>
  <p>${text.say("tour.audit.how")}</p>
  <p class="commands" data-testid="audit-commands"><code>${tour.auditCommands()}</code></p>
  <p><a href="/demo?json=1">${text.say("tour.json")}</a></p>
</main>
</body>
</html>
