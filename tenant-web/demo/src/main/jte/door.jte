@param com.jitrace.demo.DemoTour.Door door
@param String label
<button type="button" class="button plain" data-user="${door.user()}" data-password="${door.password()}"
  data-page="${door.page()}">${label}</button>
